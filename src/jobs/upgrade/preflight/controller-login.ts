/** Checks the user's SASL mechanism for the controllers. Those of the test cluster always use PLAIN. */

import { listMechanisms } from '../../../kafka/setup/broker-security.ts';
import { listVoterIds } from '../../../kafka/setup/real-nodes.ts';
import { findListenerProtocol } from '../../../model/cluster/listeners.ts';
import type { Properties } from '../model/edit.ts';
import { type SetupProblem, splitList, type Upgrade, unknownValue } from './finding.ts';

const mechanismKey = 'sasl.mechanism.controller.protocol';

/** A controller loads the SCRAM users from the metadata log, and only after the quorum has a leader. */
const scramProblem =
  'controllers that start together cannot log in to each other with SCRAM, so they elect no leader (KAFKA-15513)';

export function checkControllerLogin(settings: Properties, { mode }: Upgrade): SetupProblem[] {
  const isMigration = mode === 'zk-to-kraft';
  const [listener] = splitList(settings['controller.listener.names']);
  if (listener === undefined) return isMigration ? warnAgainstScram(settings) : [];
  if (mode === 'zk' || !findListenerProtocol(settings, listener).startsWith('SASL')) return [];
  const mechanism = settings[mechanismKey];
  if (!mechanism) return isMigration ? requireMechanism(settings, listener) : [];
  return mechanism.startsWith('SCRAM') ? replaceScram(settings, listener, isMigration) : [];
}

/** The obvious choice for the new listener is the mechanism that the brokers already use. */
function warnAgainstScram(settings: Properties): SetupProblem[] {
  if (!settings['sasl.mechanism.inter.broker.protocol']?.startsWith('SCRAM')) return [];
  const remedy = 'use mutual TLS, or PLAIN over TLS, on the new controller listener';
  return [
    {
      names: ['controller-login'],
      severity: 'required',
      problem: `your brokers use SCRAM, but ${scramProblem}`,
      remedy,
      step: 'controllers',
    },
  ];
}

function requireMechanism(settings: Properties, listener: string): SetupProblem[] {
  const enabled = listMechanisms(settings);
  if (enabled.length === 0 || enabled.includes('GSSAPI')) return [];
  const problem = `without ${mechanismKey}, the brokers try to log in to the controllers with Kerberos`;
  return [
    {
      names: ['controller-login'],
      severity: 'required',
      problem,
      ...suggestPlain(listener),
      step: 'controllers',
    },
  ];
}

function replaceScram(settings: Properties, listener: string, isMigration: boolean): SetupProblem[] {
  // A plug-in can keep the users elsewhere.
  const handler = `listener.name.${listener}.${settings[mechanismKey]}.sasl.server.callback.handler.class`;
  if (settings[handler.toLowerCase()]) return [];
  const voters = listVoterIds(settings).length;
  const { remedy, edit } = suggestPlain(listener);
  // In a rolling upgrade, each controller logs in to a leader that is running.
  if (!isMigration) return voters === 1 ? [] : [{ severity: 'optional', problem: scramProblem, remedy }];
  const problem =
    voters === 1
      ? 'the controller gets your SCRAM users from ZooKeeper only after the brokers have logged in to it'
      : scramProblem;
  // A single controller, or the first one of a dynamic quorum, can be formatted with its users.
  return [
    {
      names: ['controller-login'],
      severity: voters > 1 ? 'blocking' : 'required',
      problem,
      remedy,
      edit,
      step: 'controllers',
    },
  ];
}

function suggestPlain(listener: string): Required<Pick<SetupProblem, 'remedy' | 'edit'>> {
  const prefix = `listener.name.${listener.toLowerCase()}`;
  return {
    remedy: `use mutual TLS, or PLAIN over TLS, for the listener ${listener} on all controllers and brokers`,
    edit: {
      [mechanismKey]: 'PLAIN',
      [`${prefix}.sasl.enabled.mechanisms`]: 'PLAIN',
      [`${prefix}.plain.sasl.jaas.config`]: unknownValue,
    },
  };
}
