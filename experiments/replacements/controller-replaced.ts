import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'controller-replaced',
  shows:
    'Kills the active controller permanently and replaces it in a dynamic quorum, while clients write records and send admin requests.',
  modes: ['kraft'],
  suites: ['replacements'],
  sizes: { spares: ['controller'] },
  settings: { cluster: { quorum: 'dynamic' } },
  workload: { administer: {} },
  method: [
    { do: 'inject', fault: 'kill', target: 'active-controller' },
    { do: 'await-writable', atMostMs: 60_000 },
    { do: 'replace', role: 'controller' },
  ],
  expectations: [
    { name: 'writes stay available', measure: 'produce.longestMs', atMost: 2_000 },
    { name: 'admin requests recover', measure: 'admin.longestMs', atMost: 30_000 },
    ...intact,
  ],
});
