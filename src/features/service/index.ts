/** The team's own service, judged by its records or by its health check. */
import { addToCommands, type Extension } from '../../session/extension.ts';
import { text } from '../../session/options/option.ts';
import { ownServiceRecords, serviceOptions, serviceRecords } from './options.ts';

const ofRecords = Object.keys(serviceRecords);
const ofCompose = ['compose', 'composeUp', 'service', 'store', 'dependency'];
const ofService = Object.keys(serviceOptions);

/** An option replaces these values of the project file, besides itself. */
const replaces = {
  builtInService: [...ofService, ...ofRecords],
  serviceCommand: ['builtInService', 'parallel', 'service'],
  compose: ['builtInService', 'serviceHealth'],
  input: ['builtInService', 'inputCommand'],
  inputCommand: ['builtInService', 'input'],
  output: ['outputCommand'],
  outputCommand: ['output'],
};

/** They say how the service is judged, and neither start it nor write to its topics. */
const aboutService = [
  'results',
  'record',
  'recordKey',
  'returnedId',
  'recordHeader',
  'recordSchema',
  'schemaRegistry',
  'deadLetters',
  'expect',
  'anyOrder',
  'patience',
  'inputRate',
];

export const service: Extension = {
  options: {
    ...addToCommands(['run', 'sweep', 'explore', 'upgrade', 'library'], {
      'Your service:': serviceOptions,
      'Records of your service:': serviceRecords,
    }),
    watch: {
      'Your service:': {
        ...serviceOptions,
        serviceHealth: text(
          '<url>',
          'health check URL of your service; kafka-chaos polls it to measure its outages. Without --service-command, the service must already be running',
        ),
      },
      'Your service (it receives test records):': ownServiceRecords,
    },
  },
  listReplacedValues(upper, lower) {
    const names = Object.entries(replaces).flatMap(([name, others]) =>
      upper[name] === undefined ? [] : others,
    );
    // A command keeps a project that has only its databases. Without the copy, it would reach the original.
    if (upper.serviceCommand && lower.service && !upper.compose) names.push(...ofCompose);
    if (upper.service && (upper.compose ?? lower.compose)) names.push(...ofService);
    const input = upper.input ?? upper.inputCommand;
    // Together they describe another service.
    if (upper.serviceCommand && upper.serviceHealth && !input) names.push(...ofRecords);
    if (upper.serviceCommand && input) names.push('serviceHealth');
    // A topic returns no id.
    if (upper.input && !String(upper.input).includes('://')) names.push('returnedId');
    return names;
  },
  listUnfitValues({ cluster }, typed) {
    if (cluster === undefined) return [];
    // In an existing cluster, only typed options may start a service or write to its topics.
    const ofEnds =
      (typed.input ?? typed.inputCommand) === undefined ? ofRecords : ['output', 'outputCommand'];
    return [...ofService, ...ofCompose, 'afterStart', ...ofEnds];
  },
  listKeptValues: ({ input }, top) => (input !== undefined && input === top.input ? aboutService : []),
  lists: { services: async () => (await import('./run/built-in/index.ts')).serviceList },
  loadResults: () => import('./results.ts'),
  loadRun: () => import('./run/index.ts'),
};
