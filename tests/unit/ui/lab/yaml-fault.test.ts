import { expect, test } from 'vitest';
import { yamlFault } from '../../../../src/ui/lab/editor/yaml-fault.ts';

const file = { host: 'm', path: '/root/stack.yml' };
const deploy = 'docker stack deploy -c stack.yml web';
const output = "yaml: line 3: did not find expected ',' or ']'";
const on = (host: string, command: string, output = ''): { host: string; command: string; output: string } => ({
  host,
  command,
  output,
});

test('the fault is the one that the last command with the file reported', () => {
  expect(yamlFault(file, [on('m', deploy, output)])).toEqual({ line: 3, message: output });
  expect(yamlFault(file, [on('m', 'docker stack config --compose-file=./stack.yml', output)])?.line).toBe(3);
  expect(yamlFault(file, [on('m', deploy, output), on('m', 'docker node ls')])?.line).toBe(3);
});

test('a key that stands twice is a fault, too', () => {
  const twice = 'yaml: unmarshal errors:\n  line 10: mapping key "ports" already defined at line 9\n';
  const message = 'line 10: mapping key "ports" already defined at line 9';
  expect(yamlFault(file, [on('m', deploy, twice)])).toEqual({ line: 10, message });
});

test('there is no fault once the file was accepted, nor for another file or host', () => {
  expect(yamlFault(file, [])).toBeUndefined();
  expect(yamlFault(file, [on('m', deploy, output), on('m', deploy, 'Creating service web_a')])).toBeUndefined();
  expect(yamlFault(file, [on('w', deploy, output)])).toBeUndefined();
  expect(yamlFault(file, [on('m', 'docker stack deploy -c my-stack.yml web', output)])).toBeUndefined();
  expect(yamlFault(file, [on('m', 'cat stack.yml', output)])).toBeUndefined();
});
