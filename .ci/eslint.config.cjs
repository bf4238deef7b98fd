const globals = require('globals');

module.exports = [
  require('@eslint/js').configs.recommended,
  { files: ['**/static/**', '**/vite-app/src/**'], languageOptions: { globals: globals.browser } },
  { ignores: ['**/static/**', '**/vite-app/src/**'], languageOptions: { globals: globals.node } },
];
