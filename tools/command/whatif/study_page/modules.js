// Vega's files name what they need, and not themselves: vegaModules has their names in order.
const modules = {};
function define(needs, make) {
  const exports = {};
  modules[vegaModules.shift()] = exports;
  make(...needs.map((need) => (need === 'exports' ? exports : modules[need])));
}
define.amd = true;
