// Used by tools/lint_javascript, from the project's root.
import js from '@eslint/js';

export default [
  { ignores: ['build/'] },
  js.configs.recommended,
  {
    files: ['**/*.js'],
    languageOptions: { sourceType: 'script' },
    rules: {
      'no-undef': 'off', // tsc checks names, and knows the browser's and those of the page's other scripts
      eqeqeq: 'error',
      'no-eval': 'error',
      'no-var': 'error',
      'prefer-const': 'error',
      'no-restricted-properties': ['error', ...['innerHTML', 'outerHTML', 'insertAdjacentHTML'].map(
        (property) => ({ property, message: 'Use textContent: names come from users.' }))],
    },
  },
];
