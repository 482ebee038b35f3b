import assert from 'node:assert/strict'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { pathToFileURL } from 'node:url'
import type { Locator } from 'playwright-core'
import type { OverviewDocument } from '../../src/metrics/documents/overview-document.ts'
import type { Report, Totals } from '../../src/metrics/documents/report-document.ts'
import type { StandsOut } from '../../src/metrics/documents/stands-out-document.ts'
import { formatCount, formatMs, formatRate } from '../../src/suite/notation/format.ts'
import { assertAccessible, assertFitsPhone, screenshots, useStage } from './support/stage.ts'

const JENKINS = "sandbox allow-same-origin; default-src 'none'; img-src 'self'; style-src 'self';"
const ODD = '</script><!--<img src=x> &amp; | @all'
const SPAN = ['--from', '1s', '--to', '3s']

async function assertShows(row: Locator, { sent, rate, latency }: Totals): Promise<void> {
  const cells = await row.getByRole('cell').allTextContents()
  for (const text of [formatCount(sent), formatRate(rate), ...[latency.p50, latency.p95, latency.p99].map(formatMs)]) {
    assert.ok(cells.includes(text), `${text} is not among ${cells.join(' ')}`)
  }
}

const browsing = (report: Report): Totals => report.scenarios[0]!.steps[0]!.totals

describe('the report in one file', function () {
  this.timeout(90_000)
  const stage = useStage()
  const files = new Map<string, string>()
  const text = (name: string) => readFileSync(files.get(name)!, 'utf8')
  const fromDisk = (name: string) => stage.open(pathToFileURL(files.get(name)!).href, { offline: true })
  const api = (path: string) => `${stage.cluster.nodes[0]!.http}/v1/runs/${whole.runId}/${path}`
  let whole: Report
  let part: Report

  async function vajra(code: number, args: readonly string[], outputs: readonly string[] = []): Promise<string> {
    for (const name of outputs) files.set(name, stage.cluster.write(name, ''))
    const out = outputs.flatMap((name) => ['-o', files.get(name)!])
    const result = await stage.cluster.command([...args, ...out, '--node', stage.cluster.nodes[0]!.http])
    assert.equal(result.code, code, result.stderr)
    return result.stderr
  }

  before(async () => {
    const steps = [
      { name: 'browse', http: { url: '/delay/{{random(5,60)}}' } },
      { name: ODD, http: { url: '/status/503' } },
    ]
    const suite = {
      ...{ name: 'shop', target: stage.target, tracing: { sample: '20%' } },
      scenarios: [{ name: 'customer', load: { rate: '20/s', duration: '4s' }, steps }],
      thresholds: { duration: ['p(95)<1m'], failed: ['rate<1%'] },
    }
    const file = stage.cluster.write('shop.json', JSON.stringify(suite))
    await vajra(
      99,
      ['submit', file, '--follow', '--no-preflight', '--tag', `note=${ODD}`],
      ['whole.html', 'whole.json', 'whole.md'],
    )
    await vajra(0, ['report', 'last', ...SPAN], ['part.html', 'part.json', 'part.hlog', 'part.hgrm'])
    whole = JSON.parse(text('whole.json'))
    part = JSON.parse(text('part.json'))
  })

  it('has the ids of the slowest and the failed requests', async () => {
    const page = await fromDisk('whole.html')
    const { slowest, failed } = whole.traces!
    await page.getByRole('table', { name: 'Slowest requests' }).getByText(slowest[0]!.traceId).first().waitFor()
    await page.getByRole('table', { name: 'First failed requests' }).getByText(failed[0]!.traceId).waitFor()
  })

  it('opens from disk without a network, and filters and selects as the command line does', async () => {
    const page = await fromDisk('whole.html')
    const row = page.locator('.run-step', { hasText: 'browse' })
    await row.waitFor()
    await assertShows(row, browsing(whole))
    assert.equal(await page.locator('.run-step', { hasText: ODD }).count(), 1)
    assert.equal(await page.locator('img').count(), 0)
    await assertAccessible(page)
    await assertFitsPhone(page)
    await screenshots(page, 'one-file')

    await row.getByRole('button').click()
    await page.getByLabel('From', { exact: true }).fill('1s')
    await page.getByLabel('To', { exact: true }).fill('3s')
    await page.keyboard.press('Enter')
    await page.locator('.card', { has: row, hasText: '0:01 – 0:03' }).waitFor()
    await assertShows(row, browsing(part))
    await page.locator('.stats', { hasText: formatMs(browsing(part).latency.p50) }).waitFor()
  })

  it('is of a span where that was asked for, as the other formats are', async () => {
    const page = await fromDisk('part.html')
    const row = page.locator('.run-step', { hasText: 'browse' })
    await row.waitFor()
    await assertShows(row, browsing(part))
    await page.getByText('From 1.0s to 3.0s: 1 of 2 thresholds crossed').waitFor()
    await screenshots(page, 'one-file-span')
    assert.deepEqual(text('part.hlog').match(/^\d+/gm), ['1', '2'])
    assert.match(text('part.hgrm'), new RegExp(`Total count += +${part.totals.succeeded + part.totals.failed}\\]`))
  })

  it('lists what stands out, marks it, and shows its step on a click', async () => {
    const steps = [{ scenario: 'customer', step: 'browse', before: 10, after: 30 }]
    const shift = { kind: 'slower', at: 2000, steps, stepCount: 1, steady: [], steadyCount: 0, meanwhile: [] } as const
    const standsOut: StandsOut = { resolutionMs: 1000, shifts: [{ ...shift, message: 'it is slower' }], omitted: 0 }
    assert.equal(whole.standsOut, undefined)
    const told = text('whole.html').replace('"events":[', `"standsOut":${JSON.stringify(standsOut)},$&`)
    files.set('told.html', stage.cluster.write('told.html', told))
    const page = await fromDisk('told.html')
    await page.getByRole('button', { name: 'From 0:02 on' }).click()
    await page.locator('.stats', { hasText: formatMs(browsing(whole).latency.p50) }).waitFor()
    await page.getByRole('button', { name: /at 0:02$/ }).click()
    await page.getByText('From 0:02 on it is slower.').waitFor()
  })

  it("is readable under Jenkins' policy", async () => {
    const server = createServer((_, response) => {
      response
        .writeHead(200, { 'content-type': 'text/html', 'content-security-policy': JENKINS })
        .end(text('whole.html'))
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    try {
      const page = await stage.open(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`)
      const steps = page.getByRole('table', { name: 'Scenarios and steps', exact: true })
      await assertShows(steps.getByRole('row', { name: 'customer › browse' }), browsing(whole))
      assert.equal(await steps.getByRole('cell').getByText(`› ${ODD}`).count(), 1)
      const headline = page.getByText('1 of 2 thresholds crossed')
      assert.equal(await headline.evaluate((element) => getComputedStyle(element).color), 'rgb(189, 38, 48)')
      assert.ok((await page.getByRole('img', { name: 'Latency over time' }).boundingBox())!.width > 900)
      await page.close()
      const others = stage.problems
        .splice(0)
        .filter((problem) => !/^Blocked script execution|inline style|favicon/.test(problem))
      assert.deepEqual(others, [])
    } finally {
      server.close().closeAllConnections()
    }
  })

  it('is accessible with its scripts taken out, as programs for mail do', async () => {
    files.set('mail.html', stage.cluster.write('mail.html', text('whole.html').replace(/<script.*?<\/script>/gs, '')))
    const page = await fromDisk('mail.html')
    await assertAccessible(page)
    await assertFitsPhone(page)
    await screenshots(page, 'one-file-plain')
  })

  it("names its reader's time zone, and is printed light, with all reasons and columns", async () => {
    const reader = {
      timezoneId: 'Asia/Kathmandu',
      colorScheme: 'dark',
      viewport: { width: 718, height: 1000 },
    } as const
    const page = await stage.open(pathToFileURL(files.get('whole.html')!).href, reader)
    await page.getByText('UTC+5:45').waitFor()
    await page.emulateMedia({ media: 'print' })
    assert.ok(await page.locator('.run-steps .table-scroll').evaluate((box) => box.scrollWidth <= box.clientWidth))
    const looksAfter = (event: string) =>
      page.evaluate((type) => {
        dispatchEvent(new Event(type))
        return [getComputedStyle(document.body).colorScheme, document.querySelector('details')!.open]
      }, event)
    assert.deepEqual(await looksAfter('beforeprint'), ['light', true])
    assert.deepEqual(await looksAfter('afterprint'), ['light dark', false])
  })

  it('comes from the API too, with the verdict that the overview and the Markdown have', async () => {
    const { verdict, report, final } = (await (await fetch(api('overview'))).json()) as OverviewDocument
    assert.deepEqual([verdict.colour, final, report.totals, report.tags], ['red', true, whole.totals, { note: ODD }])
    assert.ok(text('whole.md').includes(verdict.headline))
    const page = await stage.open(api('report.html'))
    await page.locator('.run').getByText(verdict.headline).waitFor()
  })

  it('means the same in any charset that a server names', () =>
    assert.equal(text('whole.html').search(/\P{ASCII}/u), -1))

  it('is refused for a span that the run has not', async () => {
    assert.match(await vajra(104, ['report', 'last', '--from', '1m']), /the span begins at 1m, and run \S+ ends at 4s/)
    assert.equal((await fetch(api('report.html?from=3s&to=1s'))).status, 400)
  })
})
