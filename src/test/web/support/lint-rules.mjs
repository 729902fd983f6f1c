// An oxlint plugin with the rules for tests. .oxlintrc.json says where they apply.

/** `assert(…)`, `assert.equal(…)` and so on, and `expect(…)` but not `expect.poll(…)`. */
const isAssertion = ({ type, callee }) =>
  type === 'CallExpression' && (['assert', 'expect'].includes(callee.name) || callee.object?.name === 'assert');

const message =
  'This assertion reads its value only once. Use `await expect(locator)` or `await expect.poll(read)`. ' +
  'If the value must not be read again, such as the result of an action, bind it to a const first.';

const noAwaitInAssertion = {
  create: context => ({
    AwaitExpression(node) {
      for (let outer = node.parent; outer && !outer.type.includes('Function'); outer = outer.parent) {
        if (isAssertion(outer)) context.report({ node, message });
      }
    },
  }),
};

export default { meta: { name: 'parley' }, rules: { 'no-await-in-assertion': noAwaitInAssertion } };
