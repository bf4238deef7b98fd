const globals = require('globals');

module.exports = [
  require('@eslint/js').configs.recommended,
  { files: ['**/static/**'], languageOptions: { globals: globals.browser } },
  { ignores: ['**/static/**'], languageOptions: { globals: globals.node } },
];
