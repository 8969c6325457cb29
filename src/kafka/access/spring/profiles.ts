import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { ifReadable } from '../../../base/errors.ts';
import type { Gap } from '../../../base/gap.ts';
import type { Say } from '../../../base/say.ts';
import { readTextFile } from '../../../base/text/read-text-file.ts';
import { parseSpringFile, relaxName, type SpringDocument } from './config-files.ts';
import { resolvePlaceholders } from './placeholders.ts';

const standardName = /^application(?:-(.+))?\.(ya?ml|properties)$/;
/** Later files override earlier ones. */
const extensions = ['yaml', 'yml', 'properties'];
const platform = relaxName('spring.config.activate.on-cloud-platform');

/** Later documents override earlier ones. */
const merge = (documents: readonly SpringDocument[]): SpringDocument =>
  new Map(documents.flatMap((document) => [...document]));

/** Reads a list in both forms: with commas, and with one property for each item. */
function readList(document: SpringDocument, name: string): string[] {
  return [...document]
    .filter(([key]) => key.replace(/\.\d+$/, '') === relaxName(name))
    .flatMap(([, { value }]) => resolvePlaceholders(value, name, document).split(','))
    .map((item) => item.trim())
    .filter((item) => item !== '');
}

/** Before Spring Boot 2.4, the name was `spring.profiles`. */
const readConditions = (document: SpringDocument): string[] =>
  ['spring.config.activate.on-profile', 'spring.profiles'].flatMap((name) => readList(document, name));

/** A profile or a platform that is not active here, but may be in production. */
export interface InactiveDocument extends Gap {
  /** Undefined if the file cannot be parsed. */
  document: SpringDocument | undefined;
}

/**
 * Like Spring, reads application.yml together with application.properties and the application-PROFILE files
 * beside it.
 * @param readFile parses a file of the application
 * @param say gets the profiles and the other files, if they matter
 */
export function mergeProfiles(
  path: string,
  readFile: (path: string) => SpringDocument[],
  say: Say,
): { properties: SpringDocument; inactive: InactiveDocument[] } {
  const [isStandardName, ownProfile] = standardName.exec(basename(path)) ?? [];
  const findFiles = (name: string) =>
    extensions
      .map((extension) => `${name}.${extension}`)
      .map((file) => (file === basename(path) ? path : join(dirname(path), file)))
      .filter((file) => isStandardName && existsSync(file));
  const baseFiles = isStandardName ? findFiles('application') : [path];
  const base = baseFiles.flatMap(readFile);
  const profiles = findActiveProfiles(
    merge(base.filter((each) => readConditions(each).length === 0)),
    ownProfile,
  );
  const profileFiles = profiles.flatMap((profile) => findFiles(`application-${profile}`));
  const documents = [...base, ...profileFiles.flatMap(readFile)];

  const others = [...baseFiles, ...profileFiles]
    .filter((file) => file !== path)
    .map((file) => basename(file));
  const conditional = documents.filter((document) => readConditions(document).length > 0);
  if (others.length + conditional.length > 0) {
    const also = others.length === 0 ? '' : `, and also reading ${others.join(', ')}`;
    const choice = ownProfile === undefined ? '; to choose another profile, set SPRING_PROFILES_ACTIVE' : '';
    say(`using the Spring profile ${profiles.join(', ')}${also}${choice}`);
  }
  const isActive = (document: SpringDocument) =>
    !conditional.includes(document) || readConditions(document).some((each) => matches(each, profiles));
  if (documents.some((document) => document.has(platform)))
    say('ignoring the documents with spring.config.activate.on-cloud-platform');
  const {
    ofPlatforms = [],
    active = [],
    others: ofOthers = [],
  } = Object.groupBy(documents, (document) =>
    !isActive(document) ? 'others' : document.has(platform) ? 'ofPlatforms' : 'active',
  );
  const inactive: InactiveDocument[] = ofPlatforms.map((document) => ({
    subject: `the Spring settings for ${document.get(platform)!.value}`,
    reason: 'kafka-chaos ignores documents with spring.config.activate.on-cloud-platform',
    document,
  }));
  // Deployments usually choose their profile outside of the files. A user who has chosen one knows which.
  if (ownProfile === undefined && !process.env.SPRING_PROFILES_ACTIVE)
    inactive.push(...ofOthers.map(describeInactiveDocument), ...readInactiveFiles(path, profiles));
  return { properties: merge(active), inactive };
}

const describeInactiveDocument = (document: SpringDocument): InactiveDocument => ({
  subject: `the Spring profile ${readConditions(document).join(', ')}`,
  reason: 'it is not active (if production uses it, set SPRING_PROFILES_ACTIVE)',
  document,
});

function readInactiveFiles(path: string, active: readonly string[]): InactiveDocument[] {
  return listProfileFiles(path)
    .filter(({ profile }) => !active.includes(profile))
    .map(({ name, profile }) => ({
      subject: `the Spring profile ${profile}`,
      reason: `${name} was not read (if production uses it, pass it as --client-config)`,
      document: readIfValid(join(dirname(path), name)),
    }));
}

/** The application-PROFILE files beside a file with a standard name. Quarkus has the same convention. */
export function listProfileFiles(path: string): { name: string; profile: string }[] {
  const names = standardName.test(basename(path)) ? readdirSync(dirname(path)).sort() : [];
  return names.flatMap((name) => {
    const profile = standardName.exec(name)?.[1];
    return profile === undefined ? [] : { name, profile };
  });
}

const readIfValid = (path: string): SpringDocument | undefined =>
  ifReadable(() => merge(parseSpringFile(readTextFile(path, { allowLatin1: true, allowEmpty: true }), path)));

/**
 * The properties of each profile on its own, whether it is active or not. A condition such as `prod & eu`
 * counts as one profile.
 * @param text replaces the content of `path`
 */
export function mergeEachProfile(path: string, text: string): [profile: string, SpringDocument][] {
  const own = basename(path);
  const names = standardName.test(own)
    ? readdirSync(dirname(path)).filter((name) => standardName.test(name))
    : [own];
  const documents = names
    .map((name) => {
      const [, profile, extension = ''] = standardName.exec(name) ?? [];
      return { name, profile, rank: extensions.indexOf(extension) + (profile ? extensions.length : 0) };
    })
    .sort((a, b) => a.rank - b.rank)
    .flatMap(({ name, profile }) => {
      const content =
        name === own
          ? text
          : readTextFile(join(dirname(path), name), { allowLatin1: true, allowEmpty: true });
      return parseSpringFile(content, name).map((document) => {
        const conditions = [profile, readConditions(document).join(', '), document.get(platform)?.value];
        return { document, condition: conditions.filter(Boolean).join(' & ') };
      });
    });
  const profiles = new Set(documents.map(({ condition }) => condition || 'default'));
  return Array.from(profiles, (profile) => [
    profile,
    merge(
      documents
        .filter(({ condition }) => condition === '' || condition === profile)
        .map(({ document }) => document),
    ),
  ]);
}

/** @param ownProfile the profile in the name of the file that the user chose */
function findActiveProfiles(properties: SpringDocument, ownProfile: string | undefined): string[] {
  const read = (name: string) => readList(properties, `spring.profiles.${name}`);
  const chosen = (ownProfile ?? process.env.SPRING_PROFILES_ACTIVE)?.match(/[^\s,]+/g) ?? read('active');
  const profiles = [[...read('include'), ...chosen], read('default'), ['default']].find(
    ({ length }) => length > 0,
  )!;
  const expand = (profile: string, outer: string[]): string[] =>
    outer.includes(profile)
      ? []
      : [profile, ...read(`group.${profile}`).flatMap((member) => expand(member, [...outer, profile]))];
  return [...new Set(profiles.flatMap((profile) => expand(profile, [])))];
}

/**
 * Evaluates an expression such as `prod & !(eu | us)`. Spring does not allow & and | together without
 * parentheses.
 */
function matches(expression: string, profiles: readonly string[]): boolean {
  const tokens: string[] = expression.match(/[()&|!]|[^\s()&|!]+/g) ?? [];
  const readOperand = (): boolean => {
    const token = tokens.shift() ?? '';
    if (token === '!') return !readOperand();
    return token === '(' ? readGroup() : profiles.includes(token);
  };
  const readGroup = (): boolean => {
    let result = readOperand();
    for (let token = tokens.shift(); token === '&' || token === '|'; token = tokens.shift()) {
      const operand = readOperand();
      result = token === '&' ? result && operand : result || operand;
    }
    return result;
  };
  return readGroup();
}
