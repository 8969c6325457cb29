import { z } from 'zod';
import { count, findings, ms, msOrNever, msOrNull } from '../../../model/history/measures/schema.ts';
import { fileFormats, knownSettings, mapGroups, offsetResets, type SettingName } from '../model.ts';

const switchedGroup = (group: string) =>
  z.object({
    offsets: z
      .enum(['translated', 'missing', 'beyond-end'])
      .describe(`The offsets that the ${group} group had in the standby cluster at the switch`),
    reread: findings(`Records that the ${group} group processed in both clusters`),
    skipped: findings(`Records in the standby cluster that the ${group} group never processed`),
  });

const failover = z.object({
  isPlanned: z.boolean().describe('Whether the switch waited until MirrorMaker had copied all records'),
  atMs: ms('When the producer left the primary cluster, counted from the start of the run'),
  writesMs: msOrNever('Time from the switch until all partitions had acknowledged a write; null if never'),
  readsMs: msOrNever(
    'Time from the switch until all groups had read a new record of every partition; null if never',
  ),
  reread: findings('The most records that one group processed in both clusters'),
  skipped: findings('The most records in the standby cluster that one group never processed'),
  groups: z.object(mapGroups(switchedGroup)),
});

const worstOfGroup = (group: string) =>
  z.object({
    reread: count(`Records that the ${group} group would have read again at the worst moment`),
    skipped: count(`Records that the ${group} group would have skipped at the worst moment`),
  });

const worst = z.object({
  lost: count('Acknowledged records that a failover at the worst moment would have lost'),
  lostMs: ms('The period in which these records were written'),
  reread: count('The most records that one group would have read again at the worst moment'),
  rereadMs: ms('The period in which these records were written'),
  skipped: count('The most records that one group would have skipped at the worst moment'),
  groups: z.object(mapGroups(worstOfGroup)),
});

const settingNames = Object.keys(knownSettings) as [SettingName];

/** The field `mirror` of run.json. */
export const mirror = z
  .object({
    version: z.string().describe('The version of MirrorMaker'),
    source: z.string().describe('The alias of the primary cluster'),
    target: z.string().describe('The alias of the standby cluster'),
    file: z.enum(fileFormats).optional().describe('The format of --mirror-config; missing without it'),
    topic: z.string().describe('The mirrored topic'),
    copy: z.string().describe('Its name in the standby cluster'),
    settings: z
      .record(z.enum(settingNames), z.string())
      .describe('The effective values of the settings that explain findings'),
    offsetReset: z.enum(offsetResets).describe('The auto.offset.reset of the groups'),
    acknowledged: count('Records of the mirrored topic that the primary cluster acknowledged'),
    lost: findings('Acknowledged records that never arrived in the standby cluster'),
    lostMs: msOrNull('Time from the first of these records until the last write (RPO); null if unknown'),
    duplicated: findings('Records that are in the standby cluster more than once'),
    aborted: findings('Records of an aborted transaction that are visible in the standby cluster'),
    crashes: count('How often MirrorMaker was killed or exited'),
    differentSettings: count('Settings in which the copy differs from the mirrored topic'),
    differences: z.array(z.object({ name: z.string(), primary: z.string(), standby: z.string() })),
    newGroup: z.object({
      hasOffsets: z.boolean().describe('Whether the new group got offsets in the standby cluster'),
      withoutOffsetsMs: ms('How long the new group was observed without offsets in the standby cluster'),
    }),
    failover: failover.nullable().describe('The switch to the standby cluster; null if there was none'),
    worst: worst.describe('The largest numbers that a failover at any time of the run would have had'),
  })
  .describe('A standby cluster with MirrorMaker 2; null without one');

export type Mirror = z.output<typeof mirror>;
export type Failover = z.output<typeof failover>;
