// The fields of the form. Each is an option of `wsfcsim whatif`, whose table checks the value.
import type { Option } from './job.ts';

export interface Field {
  option: string;
  label: string;
  /** Shown in an empty text field. A field with neither this nor choices is a check box. */
  example?: string;
  /** Shown in place of the example. */
  hint?: string;
  /** The values of a list and their labels. The value '' leaves the option out. */
  choices?: Record<string, string>;
  /** The option is given once for each of the values, which commas separate. */
  isList?: boolean;
}

export const FIELD_GROUPS: { title: string; open?: boolean; fields: Field[] }[] = [
  {
    title: 'New hosts and growth',
    open: true,
    fields: [
      { option: '--host-memory', label: 'Memory of a new host', example: '512 GB' },
      { option: '--host-processors', label: 'Logical CPUs of a host', example: '64' },
      { option: '--hosts', label: 'More or fewer hosts', example: '+1' },
      { option: '--growth', label: 'Growth of VM memory', example: '20%' },
      { option: '--headroom', label: 'Memory of a new VM', example: '16 GB' },
    ],
  },
  {
    title: 'Limits',
    fields: [
      { option: '--tolerate', label: 'Must survive', example: '2', hint: '2, site or rack' },
      { option: '--spread', label: 'Sites or racks', example: '2' },
      { option: '--processor-ratio', label: 'Virtual per logical CPU', example: '4' },
      { option: '--max-load', label: 'Highest memory load', example: '80%' },
      { option: '--reserve', label: 'Host reserve', example: '8%' },
      { option: '--include-off', label: 'Plan for VMs that are off' },
    ],
  },
  {
    title: 'Storage',
    fields: [
      {
        option: '--storage',
        label: 'Kind of storage',
        choices: { '': 'As in the files', s2d: 'Storage Spaces Direct', shared: 'Shared, such as a SAN' },
      },
      { option: '--resync', label: 'Repair after a restart', example: '20 min' },
    ],
  },
  {
    title: 'Patching and failures',
    fields: [
      { option: '--cau', label: 'Use Cluster-Aware Updating' },
      { option: '--install', label: 'Installing on a host', example: '45 min' },
      { option: '--reboot', label: 'Restart of a host', example: '10 min' },
      { option: '--window', label: 'Patch window', example: '4 h' },
      { option: '--bandwidth', label: 'Live migration network', example: '25 Gbit' },
      { option: '--mtbf', label: 'Time between crashes', example: '365 d' },
      { option: '--repair', label: 'Repair of a host', example: '4 h' },
    ],
  },
  {
    title: 'Placement',
    fields: [
      { option: '--exclude', label: 'Leave out VMs', example: 'TEST-*, OLD1', isList: true },
      { option: '--place', label: 'Place the VMs anew, by free memory' },
      { option: '--anyway', label: 'Turn off VMs that do not fit' },
    ],
  },
];

export const FIELDS = FIELD_GROUPS.flatMap(({ fields }) => fields);

/** Completes what was typed. A number alone gets the unit of the example, and a number of hosts its sign. */
export function completed({ option, example = '', isList }: Field, typed: string): string {
  if (isList) return typed.trim(); // a name may have two spaces in a row
  const value = typed.trim().replace(/\s+/g, ' ');
  if (option === '--tolerate') return value.replace(/^(?:a|one) (?=site$|rack$)|(?<=^\d+) hosts?$/i, '');
  if (option === '--hosts') {
    const [, sign, count, word = ''] =
      /^([-+−–]?) ?(\d+)((?: more| fewer| less)?)(?: hosts?)?$/i.exec(value) ?? [];
    const isFewer = /[-−–]/.test(sign ?? '') || /fewer|less/i.test(word);
    return count === undefined ? value : `${isFewer ? '-' : '+'}${count}`;
  }
  const unit = /^\d+( ?[A-Za-z%]+)$/.exec(example)?.[1];
  // A reserve has two units.
  return unit !== undefined && option !== '--reserve' && /^[\d., ]+$/.test(value) ? value + unit : value;
}

/** The options that an entry of the form stands for: none if it is empty. */
export function optionsOf([option, value]: Option): Option[] {
  const isList = FIELDS.some((field) => field.option === option && field.isList);
  const values = isList ? value.split(',').map((item) => item.trim()) : [value];
  return values.filter((item) => item !== '').map((item) => [option, item]);
}
