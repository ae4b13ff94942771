// Bundles the page's sources, and writes the pages that wsfcsim completes and hands out
// (tools/command/common/web_page.c). tools/build_web runs it.
// Usage: node bundle.mjs PACKAGES OUT (--no-engine | --labs | --planner) LIBRARIES PCRE2
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, join, resolve } from 'node:path';
import process from 'node:process';

const here = import.meta.dirname;
const [packages = '', out = '', option, libraries = '', pcre2 = ''] = process.argv.slice(2);
const require = createRequire(join(packages, 'package.json'));
/** @type {typeof import('esbuild')} */
const esbuild = require('esbuild');

/** @param {string[]} path */
const read = (...path) => readFileSync(resolve(here, ...path), 'utf8');

const engineNotices = () => [read('engine-notices.txt'), `PCRE2\n\n${read(pcre2, 'licenses', 'pcre2.txt')}`];

/**
 * Another process may read the file at any time, so it is replaced in one step.
 * @param {string} name
 * @param {string} text
 */
function write(name, text) {
  const path = join(out, name);
  if (existsSync(path) && read(path) === text) return;
  writeFileSync(`${path}.new`, text);
  renameSync(`${path}.new`, path);
}

/**
 * @param {string} name
 * @param {string} source
 */
async function bundle(name, source) {
  const result = await esbuild
    .build({
      absWorkingDir: here,
      entryPoints: { [name]: source },
      nodePaths: [join(packages, 'node_modules')],
      outdir: out,
      bundle: true,
      minify: true,
      format: 'iife',
      target: 'es2022',
      loader: { '.svg': 'dataurl' },
      legalComments: 'none',
      metafile: true,
      write: false,
    })
    .catch(() => process.exit(1)); // esbuild has printed the errors
  /** @param {string} extension */
  const output = (extension) => result.outputFiles.find(({ path }) => path.endsWith(extension))?.text ?? '';
  // In an inline script, "<!--" can hide the end tag. esbuild leaves it only in literals.
  const script = output('.js').replaceAll('<!--', '\\x3C!--');
  return { script, style: output('.css'), inputs: Object.keys(result.metafile.inputs) };
}

/**
 * The licences of the npm packages that these files belong to.
 * @param {string[]} inputs
 */
function packageNotices(inputs) {
  const names = inputs.flatMap((path) => /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(path)?.[1] ?? []);
  return [...new Set(names)]
    .sort()
    .map((name) => `${name}\n\n${read(packages, 'node_modules', name, 'LICENSE')}`);
}

/** @param {string} text */
const hash = (text) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`;

/**
 * @param {{ script: string, style: string }} page
 * @param {{ kind?: string, title: string, scripts: string[], allowed: string, notices: string[], data: string }} variant
 */
function html({ script, style }, { kind = 'lab', title, scripts, allowed, notices, data }) {
  const policy = [
    "default-src 'none'",
    ['script-src', hash(script), ...scripts].join(' '),
    `style-src ${hash(style)}`,
    'img-src data:',
    allowed,
    "base-uri 'none'",
    "form-action 'none'",
  ];
  /** @type {Record<string, string | undefined>} */
  const values = {
    version: /^project\(wsfcsim VERSION (\S+)/m.exec(read('../../CMakeLists.txt'))?.[1],
    kind,
    policy: policy.join('; '),
    icon: `data:image/svg+xml,${encodeURIComponent(read('icon.svg').trim())}`,
    notices: notices.join('\n').replace(/--!?>/g, '- ->'),
    style: `<style>${style}</style>`,
    script: `<script>${script}</script>`,
    title,
    data,
  };
  return read('page.html').replace(/\{\{(\w+)\}\}/g, (_, /** @type {string} */ name) => {
    const value = values[name];
    if (value === undefined) throw new Error(`page.html: there is no value for {{${name}}}`);
    return value;
  });
}

/**
 * @param {string} id
 * @param {Buffer} bytes
 */
const dataElement = (id, bytes) =>
  `<script type="text/plain" id="${id}">${bytes.toString('base64')}</script>`;

async function writeLabPages() {
  mkdirSync(join(out, 'sandboxes'), { recursive: true });
  const sandboxes = readdirSync(join(here, 'sandboxes')).map((name) => join('sandboxes', name));
  for (const path of [...sandboxes, '../../studies/sixteen-hosts.scn'])
    write(join('sandboxes', basename(path)), read(path));

  const page = await bundle('page', 'source/main.tsx');
  write('page.js', page.script);
  write('page.css', page.style);
  write(
    'server-page.html',
    html(page, {
      title: 'wsfcsim',
      scripts: [],
      allowed: "connect-src 'self'",
      notices: packageNotices(page.inputs),
      data: '',
    }),
  );

  if (option !== '--no-engine') {
    const worker = await bundle('worker', 'source/worker/main.ts');
    write('worker.js', worker.script);
    write(
      'lab-page.html',
      html(page, {
        title: 'wsfcsim labs',
        scripts: ["'wasm-unsafe-eval'"],
        allowed: 'worker-src blob:',
        notices: [...packageNotices([...page.inputs, ...worker.inputs]), ...engineNotices()],
        data: [
          dataElement('engine', readFileSync(join(out, 'engine.wasm'))),
          dataElement('worker', Buffer.from(worker.script)),
        ].join('\n'),
      }),
    );
  }
}

/** @param {string[]} path */
const fileElement = (...path) => dataElement(basename(join(...path)), readFileSync(resolve(here, ...path)));

// The LGPL asks for libcsv's source beside its module. Whoever receives the page receives both.
function libcsvSource() {
  const folder = join(libraries, 'licenses', 'libcsv-source');
  const files = readdirSync(folder).map((name) => `===== ${name} =====\n\n${read(folder, name)}`);
  return dataElement('libcsv-source.txt', Buffer.from(files.join('\n')));
}

async function writePlannerPage() {
  const page = await bundle('planner', 'source/planner/main.tsx');
  const worker = await bundle('planner-worker', 'source/planner/worker.ts');
  const licences = ['libcsv', 'jansson', 'expat', 'zlib', 'libzip'].map(
    (name) => `${name}\n\n${read(libraries, 'licenses', `${name}.txt`)}`,
  );
  const notices = [...packageNotices(page.inputs), ...engineNotices(), ...licences];
  write(
    'planner.html',
    html(page, {
      kind: 'planner',
      title: 'wsfcsim planner',
      scripts: ["'wasm-unsafe-eval'"],
      allowed: 'worker-src blob:',
      notices: [read('planner-notice.txt')],
      data: [
        fileElement(out, 'planner.wasm'),
        fileElement(libraries, 'lib', 'libcsv.wasm'),
        dataElement('worker', Buffer.from(worker.script)),
        ...readdirSync(join(here, 'sample')).map((name) => fileElement('sample', name)),
        fileElement('../collector/Export-WsfcsimInventory.ps1'),
        dataElement('licences.txt', Buffer.from([read('../../LICENSE'), ...notices].join('\n'))),
        libcsvSource(),
      ].join('\n'),
    }),
  );
}

await (option === '--planner' ? writePlannerPage() : writeLabPages());
