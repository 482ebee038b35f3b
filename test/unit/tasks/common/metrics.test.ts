import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { builtinLanguages } from '../../../../src/tasks/built-in/languages.ts'
import { problemsOf } from '../../../protocols/support/steps.ts'

describe('metrics of protocols', () => {
  const told = (thresholds: object) => problemsOf([{ events: { url: 'http://host/' } }], { thresholds }).join('\n')

  it('are known to thresholds before the run, with their units', () => {
    assert.equal(told({ 'measure:time_to_first_event': ['p(95)<1s'] }), '')
    assert.match(told({ 'measure:time_to_frist_event': ['p(95)<1s'] }), /did you mean `measure:time_to_first_event`/)
    assert.match(told({ 'measure:kafka_lag': ['max<1'] }), /measures nothing of this name/)
    assert.match(told({ 'measure:events': ['max<1s'] }), /wrong unit/)
    assert.match(told({ events: ['max<1'] }), /write measure:events/)
  })

  it('are those that the tasks measure, and their pages name', () => {
    for (const [name, { metrics = {}, givesWay }] of builtinLanguages) {
      if (givesWay !== true) continue
      const code = globSync(`src/tasks/${name}/firing/**/*.ts`).map((path) => readFileSync(path, 'utf8'))
      const calls = code.flatMap((text) => text.match(/\bmeasure\(.*/g) ?? []).join()
      const measured = new Set(calls.match(/(?<=')(?!ms'|count')\w+(?=')/g))
      assert.deepEqual([...measured].sort(), Object.keys(metrics).sort(), name)
      const page = readFileSync(`docs/protocols/${name}.md`, 'utf8')
      for (const metric of measured) assert.ok(page.includes(`\`${metric}\``), metric)
    }
  })
})
