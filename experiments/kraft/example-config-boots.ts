import { defineExperiment } from 'kafka-chaos';

/**
 * The example from articles, but with localhost, because unknown host names would only cause DNS timeouts.
 */
const asWritten = [
  'process.roles=controller,broker',
  'node.id=1',
  'controller.quorum.voters=1@localhost:9092,2@localhost:9192,3@localhost:9292',
  'listeners=PLAINTEXT://:9092,BROKER://:9093',
  'controller.listener.names=PLAINTEXT',
  'inter.broker.listener.name=BROKER',
  'advertised.listeners=BROKER://localhost:9093',
];

export default defineExperiment({
  name: 'example-config-boots',
  shows:
    'Formats the storage of a KRaft node with an example configuration from published articles. This fails, because listener.security.protocol.map has no entries for the listener names.',
  modes: ['kraft'],
  suites: ['claims'],
  method: [
    { do: 'try-configuration', name: 'the example as it is written', lines: asWritten },
    // This shows which setting is missing.
    {
      do: 'try-configuration',
      name: 'the example with a map of its listeners',
      lines: [...asWritten, 'listener.security.protocol.map=PLAINTEXT:PLAINTEXT,BROKER:PLAINTEXT'],
    },
  ],
  expectations: [
    { name: 'both configurations are tried', measure: 'trials.made', equals: 2 },
    {
      name: 'only the example without a listener map fails',
      measure: 'trials.failed',
      equals: 1,
    },
    { name: 'no acknowledged record is lost', measure: 'safety.lost', equals: 0 },
  ],
});
