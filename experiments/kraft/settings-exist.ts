import { defineExperiment } from 'kafka-chaos';

export default defineExperiment({
  name: 'settings-exist',
  shows:
    'Tries settings and tools that published articles mention. Two of the four settings do not exist, and kafka-log-dirs works against a broker but not against a controller.',
  modes: ['kraft'],
  suites: ['claims'],
  method: [
    {
      do: 'try-settings',
      keys: [
        'zookeeper.heartbeat.interval.ms',
        'controller.listener.security.protocol.map',
        'metadata.log.segment.bytes',
        'metadata.max.retention.bytes',
      ],
    },
    {
      do: 'try-program',
      mainClass: 'kafka.tools.DumpLogSegments',
      movedTo: 'org.apache.kafka.tools.DumpLogSegments',
      arguments: ['--cluster-metadata-decoder', '--files', 'LOG'],
    },
    {
      do: 'try-program',
      mainClass: 'org.apache.kafka.tools.LogDirsCommand',
      arguments: ['--bootstrap-server', 'ADDRESS', '--describe'],
    },
    // The same tool against a broker shows that the tool itself works.
    {
      do: 'try-program',
      on: 'broker',
      mainClass: 'org.apache.kafka.tools.LogDirsCommand',
      arguments: ['--bootstrap-server', 'ADDRESS', '--describe'],
    },
  ],
  expectations: [
    { name: 'all settings and tools are tried', measure: 'trials.made', equals: 7 },
    { name: 'two settings and one tool fail', measure: 'trials.failed', equals: 3 },
    { name: 'no acknowledged record is lost', measure: 'safety.lost', equals: 0 },
  ],
});
