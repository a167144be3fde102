/** The methods of a process that return a generator, and so do nothing unless it's run. */
const blocking = 'print|printError|open|readAll|hold|wait|sleep|charge|request|connect|ping';

/** Finds a forgotten `yield*`. It goes by name: programs call their process `self`. */
export const yieldRule = {
  meta: { type: 'problem', messages: { discarded: '`self.{{name}}` does nothing without `yield*`.' } },
  create: (context) => ({
    [`ExpressionStatement > CallExpression > MemberExpression[object.name="self"][property.name=/^(${blocking})$/].callee`]:
      (node) => context.report({ node, messageId: 'discarded', data: { name: node.property.name } }),
  }),
};
