import { defineExperiment } from 'kafka-chaos';
import original from '../essentials/partitions-are-added.ts';

export default defineExperiment({
  ...original,
  name: 'partitions-wait-for-refresh',
  suites: ['service-operations'],
});
