import { expect, test } from 'vitest'
import { selects } from './labels.ts'

test('label selectors match as they do in the Kubernetes API', () => {
  const labels = { app: 'web', 'kubernetes.io/metadata.name': 'shop' }
  const asked = (operator: string, key: string, ...values: string[]) =>
    selects({ matchExpressions: [{ key, operator, ...(values.length > 0 && { values }) }] }, labels)
  expect(asked('In', 'app', 'web', 'api')).toBe(true)
  expect(asked('In', 'other', 'web')).toBe(false)
  expect(asked('NotIn', 'kubernetes.io/metadata.name', 'kube-system')).toBe(true)
  expect(asked('NotIn', 'kubernetes.io/metadata.name', 'shop')).toBe(false)
  expect(asked('NotIn', 'other', 'x')).toBe(true)
  expect(asked('Exists', 'app')).toBe(true)
  expect(asked('DoesNotExist', 'app')).toBe(false)
  expect(selects({}, labels)).toBe(true)
})
