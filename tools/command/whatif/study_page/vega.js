// Puts together what Vega's own index does, of the parts that the pictures use; a whole Vega is one part.
const vega = modules.vega ?? { ...modules['vega-view'], ...modules['vega-parser'] };
if (!modules.vega) {
  Object.assign(modules['vega-dataflow'].transforms, modules['vega-transforms'], modules['vega-view-transforms'], modules['vega-encode']);
}
