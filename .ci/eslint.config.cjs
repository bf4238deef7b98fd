const globals = require('globals');

module.exports = [
  require('@eslint/js').configs.recommended,
  ...require('typescript-eslint').configs.recommended.map(it => ({ ...it, files: ['**/*.ts', '**/*.tsx'] })),
  { files: ['**/static/**', '**/vite-app/src/**'], languageOptions: { globals: globals.browser } },
  { ignores: ['**/static/**', '**/vite-app/src/**'], languageOptions: { globals: globals.node } },
];
