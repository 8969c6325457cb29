import { existsSync } from 'node:fs';

/** Whether an argument is the name of a timeout of Kafka or of kafkajs, and not that of a folder. */
export const isSettingName = (argument: string): boolean =>
  /^([a-z.]+\.ms|([a-z.]+\.)?retries|[a-z]+([A-Z][a-z]+)+)$/.test(argument) && !existsSync(argument);
