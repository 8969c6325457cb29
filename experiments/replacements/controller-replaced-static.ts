import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'controller-replaced-static',
  shows:
    'Kills the active controller permanently and replaces it in a static quorum. Every node restarts once with the new list of voters.',
  modes: ['kraft'],
  // Unlike controller-replaced, it does not need Kafka 3.9, so the extended suite still works with older
  // versions.
  suites: ['extended', 'replacements'],
  sizes: { spares: ['controller'] },
  workload: { administer: {} },
  method: [
    { do: 'inject', fault: 'kill', target: 'active-controller' },
    { do: 'await-writable', atMostMs: 60_000 },
    { do: 'replace', role: 'controller' },
  ],
  expectations: [
    { name: 'writes recover soon', measure: 'produce.longestMs', atMost: 15_000 },
    { name: 'admin requests recover', measure: 'admin.longestMs', atMost: 60_000 },
    ...intact,
  ],
});
