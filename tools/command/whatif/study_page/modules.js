// A minimal AMD loader.  Vega's files do not state their own names: vegaModules has them in load order.
/** @type {Record<string, any>} */
const modules = {};
/**
 * @param {string[]} needs
 * @param {(...needed: object[]) => void} make
 */
function define(needs, make) {
  const name = vegaModules?.shift();
  if (name === undefined) throw new Error('more modules than names in vegaModules');
  const exports = {};
  modules[name] = exports;
  make(...needs.map((need) => (need === 'exports' ? exports : modules[need])));
}
define.amd = true;
