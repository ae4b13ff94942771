// Assembles Vega from Debian's separate modules, unless the page has the whole bundle.
/* exported vega */
const vega = modules.vega ?? { ...modules['vega-view'], ...modules['vega-parser'] };
if (!modules.vega) {
  Object.assign(modules['vega-dataflow'].transforms, modules['vega-transforms'], modules['vega-view-transforms'], modules['vega-encode']);
}
