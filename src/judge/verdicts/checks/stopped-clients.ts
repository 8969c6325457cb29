import type { Availability, Window } from '../../../model/history/measures/windows.ts';
import type { MeasuredRun } from '../../formats/run-json.ts';
import type { Measure } from '../../numbers/measures.ts';

/** A shorter outage at the very end of a run can be a pause. */
const stoppedForMs = 5_000;

/** The outage from which a client has not recovered. */
export const findFinalOutage = (availability: Availability | null | undefined): Window | undefined =>
  availability?.partitions
    .flatMap(({ windows }) => windows)
    .sort((a, b) => a.fromMs - b.fromMs)
    .find(({ ongoing, atMostMs }) => ongoing && atMostMs > stoppedForMs);

/** Whether the measure only shows once more that a client library has stopped working. */
export const followsFromStop = (measure: Measure, { workload, clients, groups }: MeasuredRun): boolean =>
  /\.(longestMs|dropped|undelivered)$/.test(measure) &&
  workload.applications.some(
    ({ client }) =>
      (measure.startsWith(`clients.${client}.`) && findFinalOutage(clients[client]?.produce)) ||
      (measure.startsWith(`groups.${client}.`) && findFinalOutage(groups[client])),
  );
