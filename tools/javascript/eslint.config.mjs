// Used by tools/lint_javascript, from the project's root.
import js from '@eslint/js';
import { defineConfig } from 'eslint/config';
import typescript from 'typescript-eslint';

const message = 'Write text, not markup: names come from users.';
const markup = '/^(innerHTML|outerHTML|insertAdjacentHTML|dangerouslySetInnerHTML|srcdoc)$/';

export default defineConfig(
  { ignores: ['build/'] },
  js.configs.recommended,
  {
    files: ['**/*.{js,mjs}', 'clients/web/**/*.{ts,tsx}'],
    rules: {
      'no-undef': 'off', // tsc checks names, and knows the browser's and those of the page's other scripts
      eqeqeq: 'error',
      'no-eval': 'error',
      'no-var': 'error',
      'prefer-const': 'error',
      'no-restricted-syntax': ['error', ...['Identifier[name', 'JSXIdentifier[name', 'Literal[value'].map(
        (node) => ({ selector: `${node}=${markup}]`, message }))],
    },
  },
  { files: ['**/*.js'], languageOptions: { sourceType: 'script' } },
  {
    files: ['clients/web/**/*.{ts,tsx}'],
    extends: [typescript.configs.strictTypeChecked],
    languageOptions: { parserOptions: { project: 'clients/web/tsconfig.json', tsconfigRootDir: process.cwd() } },
    rules: {
      '@typescript-eslint/restrict-template-expressions': ['error', { allowNumber: true }],
      '@typescript-eslint/no-confusing-void-expression': ['error', { ignoreArrowShorthand: true }],
    },
  },
);
