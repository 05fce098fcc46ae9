// The rules for the scripts of the console. After dev/tools, in the root of the tree:
//   ~/.cache/doudou/bin/doudou-eslint -c dev/eslint/eslint.config.cjs framework/management/src/main
const js = require('@eslint/js');
const globals = require('globals');

module.exports = [
  js.configs.recommended,
  {
    // The pages load these libraries with script elements.
    languageOptions: {
      globals: { ...globals.browser, dagre: 'readonly', uPlot: 'readonly', SwaggerUIBundle: 'readonly' },
    },
    linterOptions: { reportUnusedDisableDirectives: 'error' },
    rules: {
      eqeqeq: ['error', 'always', { null: 'ignore' }],
      'no-eval': 'error',
      'no-implied-eval': 'error',
      'no-new-func': 'error',
      'no-var': 'error',
      'prefer-const': 'error',
      // Names, errors and log lines come from other machines, so no string may become markup.
      'no-restricted-properties': [
        'error',
        ...['innerHTML', 'outerHTML', 'insertAdjacentHTML'].map((property) => ({
          property,
          message: 'Build elements with dom.js.',
        })),
      ],
    },
  },
  { files: ['**/management/*.js'], languageOptions: { sourceType: 'script' } },
];
