import { defineStudy } from 'kafka-chaos';

export default defineStudy({
  name: 'slow-disk-delay',
  shows:
    'Compares disks that delay writes and flushes by 20 ms to 5 s. Shows how clients are affected, and at which delay the quorum elects another controller.',
  mode: 'kraft',
  set: ['fault:delayMs=20,100,500,2000,5000'],
  speed: ['slow-disk-leader'],
  steadiness: ['slow-disk-controller'],
  alarms: ['controllers.changes'],
  repeat: 1,
});
