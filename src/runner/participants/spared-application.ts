/** A run says nothing about the user's application if none of its faults can reach it. */
import { missedApplication, missesApplication } from '../experiment/application-reach.ts';
import type { ParticipantKind } from './participant.ts';

export const sparedApplication: ParticipantKind = {
  async start({ experiment: { workload, method }, emit }) {
    if ((workload.app ?? workload.pipeline) !== undefined && missesApplication(method))
      emit({ kind: 'trouble', what: missedApplication });
  },
};
