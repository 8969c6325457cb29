/**
 * The usual ways to write a secret in a command, a URL or a log. Logs can have very long lines, so every
 * repetition that can be tried from many positions has a limit.
 */
import { memoize } from '../memoize.ts';
import { isHarmlessSetting } from './harmless-settings.ts';
import { secretEnding, tellingWord } from './names.ts';

const { raw } = String;

const inSingleQuotes = raw`(?:'\\''|[^']){1,4096}`;
/** The first two kinds of quotes are those inside of another quoted string. */
const quoted = [
  raw`'\\''[^']*'\\''`,
  raw`\\"[^"]*\\"`,
  raw`"(?:\\.|[^"\\]){0,4096}"`,
  `'${inSingleQuotes}'`,
].join('|');
const word = raw`(?<secret>${quoted}|(?:\\[^'"\n]|[^\s&;'"\\]){1,16384})`;
const option = raw`(?<![\w.-])--?(?!-|ask-|no-)[\w.-]{0,80}${secretEnding}`;
/** A version is no setting: `--client java:producer:3.9=producer.properties`. */
const setting = raw`(?<name>(?:broker|controller|zookeeper|topic|producer|consumer):(?!key=|v?\d+\.[\d.]+=)[\w.-]{1,200})`;
const changedSetting = raw`: (?<name>[\w-]{1,80}\.[\w.-]{1,200}) is `;
/** A sentence can go on after it. */
const plainValue = raw`(?:-?[\d.]+|true|false|missing|hidden|empty)(?![\w-])`;
/** In Kafka's logs, an API key is the type of a request: `apiKey=FETCH, apiVersion=17`. */
const requestType = raw`(?:\d{1,3}|[a-z_]{1,40}), ?(?:api_?|min)version=\d{1,2}\b`;
/** Not a host in a URL, or an image in a registry. */
const field = raw`(?<![\w./@-])[\w.-]{0,80}${secretEnding}`;
/** It ends before the brackets and the punctuation of the text around it. */
const fieldValue = raw`(?<secret>[^\s'"\\]*[^\s'"\\}\]),;.])`;
/** A host or a listener can have any name: `auth:8080`, `TOKEN://:9092`, `TOKEN:SASL_SSL`. */
const addressPart = raw`(?<!password:)\d{1,5}(?![\w-])|[/:]|(?:SASL_)?(?:SSL|PLAINTEXT)\b`;
/** How a sentence goes on after a colon: with a word, a number, or the name of a node or a setting. */
const proseWord = raw`[(\[{]{0,3}(?:[a-z_.'-]*(?:-\d+)?|[\d.,]+)(?:[\s"=}\]),;:.]|$)`;
const queryName = raw`[?&;](?:key|sig|pwd|[\w-]{0,20}signature)`;
const sameCommand = raw`\b[^\n;|]{0,500}?\s`;
const user = raw`[A-Za-z_][\w$#-]{0,63}`;
const loginStart = raw`(?<![^\s='"])${user}`;
/** Images, packages and Java's objects look similar: shop/app@sha256:…, shop/app@v2, shop/app@1.2.3. */
const versionOrHash = raw`sha\d+:|(?:v\d+|latest|next|main|master|[\da-f]{6,40})(?![\w-])`;
const databaseHost = raw`(?!${versionOrHash})(?:[A-Za-z][\w.-]|[$(\[]|//|\d+(?:\.\d+){3})`;
const kerberosPrincipal = raw`\b(?:kafka|zookeeper|krbtgt|host|HTTP)/[\w.-]{1,200}@[A-Z\d-]{1,63}\.[A-Z]`;

/** A UUID, a long run of letters and digits, or Base64 with its hyphens. Names have short words. */
const randomText = [
  raw`[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}`,
  raw`(?=[a-zA-Z]{0,40}\d)(?=\d{0,40}[a-zA-Z])[a-zA-Z\d]{16}`,
  raw`(?=[\w-]{0,19}[a-z])(?=[\w-]{0,19}[A-Z])(?=[\w-]{0,19}\d)[\w-]{20}`,
].join('|');
const tokenCharacter = raw`[\w:@%+~=-]`;
/** A port, a path, a file, another option, a variable, or JSON. */
const noPassword = raw`(?:[\d.:]+:)?\d{1,5}(?:/\w{3})?(?![^\s'";])|"?\$|["']?(?:\.{0,2}/|~/|[-{\[])|[\w./-]{1,200}\.(?:properties|ya?ml|json|conf|pid|txt)\b`;
/** For these programs, `-p` is something else, and a plain word can follow it. */
const withOtherOptionP =
  'mkdir|cp|scp|rsync|tar|compose|logs|minikube|systemctl|journalctl|mvnw?|gradlew?|cargo|npx|tsc|pytest';

/** Each pattern ends with the group `secret`. With a group `name`, it is the value of that setting. */
const formsInAnyCase = [
  '-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----(?<secret>[^-]+)',
  // A whole argument in quotes can contain the characters that would otherwise end the value.
  `'${setting}=(?<secret>${inSingleQuotes})(?=')`,
  `'${option}=(?<secret>${inSingleQuotes})(?=')`,
  raw`'[\w.-]{0,80}${secretEnding}=(?<secret>[^\s']+)(?='(?!\\))`,
  raw`${setting}=(?<secret>[^\s'"]+)`,
  // Assignments and options. JAAS has the password of each user in user_NAME.
  raw`(?:${secretEnding}|${queryName})(?:\[\d+\])?(?:=| = )(?!${requestType}|> ?["'*])${word}`,
  raw`\buser_[\w.-]{1,80}=(?=\\?")${word}`,
  raw`${option}[ \t]+(?:\\\n\s*)?(?!--)${word}`,
  // JSON, the maps of other languages, XML and HTTP headers.
  raw`${secretEnding}\\?["']? ?(?::|=>) ?(?<secret>${quoted})`,
  raw`${secretEnding}\\?" ?: ?(?<secret>\d{4,})`,
  raw`<[\w:.-]{0,80}${secretEnding}>(?<secret>[^<]{1,4096})(?=</)`,
  raw`(?:["']|-H )[\w-]{0,80}${secretEnding}: ?(?:(?:Bearer|Basic) )?(?<secret>[^\s'"\\][^\n'"\\]*)`,
  raw`\bAuthorization: ?(?:Bearer|Basic|Token) ${word}`,
  // YAML. Unlike a sentence, the value is a single word.
  raw`(?:^|[\n{]|[, ] )(?:[\w.-]{0,80}(?:password|secret)|(?=\w+:)${field}(?<!auth)): (?<secret>\S{6,200}?)(?=$|[\r\n}]|, )`,
  // URLs with a password, with a token in place of the user, and those of webhooks.
  raw`://[^\s/:@]{0,200}:(?!\d+[/,?])(?<secret>[^\s/"]{1,4096})(?=@)`,
  raw`https?://(?<secret>[^\s/:@]{1,4096})(?=@)`,
  raw`(?:hooks\.slack\.com/services|/(?:web)?hooks?(?<=https?://[^\s'"]{1,500}))/(?<secret>[\w/-]+)`,
  // A field within a line, as Go prints a struct: `{User:me Password:X}`.
  raw`${field}:(?<=\{[^\n}]{0,500})(?!${addressPart}|\s)(?<secret>[^\n{}\]"\\]{1,200}?)(?=,? \w+:|[}\]])`,
  raw`${field}:(?:(?!${addressPart})| +(?!${proseWord}))${fieldValue}`,
  // A difference between two states of a cluster.
  `${changedSetting}(?<secret>.{1,1000}?)(?=, was )`,
  raw`${changedSetting}.{1,1000}?, was (?!${plainValue})(?<secret>[^;\n]+)`,
];

/** The case of a short option matters: `mysql -p` is a password, and `mysql -P` a port. */
const formsInExactCase = [
  raw`\bsshpass(?: -\w)? +-p *${word}`,
  raw`\b(?:(?:docker|podman|registry|oc|az|cf) login|mongo(?:sh)?|cqlsh|cypher-shell)${sameCommand}-p *${word}`,
  raw`\b(?:mysql(?:dump|admin)?|mariadb)${sameCommand}-p${word}`,
  raw`\becho (?:-n )?${word}(?= ?\| ?(?:sudo -S|[^\n;|]{0,200}--password-stdin))`,
  raw`\bsqlcmd${sameCommand}-P *${word}`,
  raw`\bredis-cli${sameCommand}-a +${word}`,
  ...[
    raw`'\\''[^\s:']{0,200}:(?<secret>[^']+)`,
    raw`'[^\s:']{0,200}:(?<secret>${inSingleQuotes})`,
    raw`"[^\s:"]{0,200}:(?<secret>[^"]+)`,
    raw`[^\s:'"]{0,200}:${word}`,
  ].map((login) => raw`\bcurl${sameCommand}(?:-[a-zA-Z]{0,6}[uU] *|--(?:proxy-)?user[ =])${login}`),
  // Database logins without a scheme: Go's user:X@tcp(host)/db, and Oracle's user/X@host.
  raw`${loginStart}:(?!//)(?<secret>[^\s'"]{1,200})(?=@(?:(?:tcp[46]?|unix)?\\?\(|/))`,
  raw`${loginStart}:(?<secret>[^\s'"/]{1,200})(?=@[\w.:-]{1,200}/)`,
  raw`(?:(?!${kerberosPrincipal})${loginStart}|\bjdbc:oracle:\w{1,8}:${user})/(?<secret>\\?"[^\s"]{1,200}"|[^\s'"/]{1,200})(?=@${databaseHost})`,
  // Any other program, such as a team's own script.
  raw`\s-p[ =](?<=\S\s-p.)(?!${noPassword})(?<!(?<![\w.])(?:${withOtherOptionP})\s(?:[^\n;|&]{0,500}\s)?-p.)${word}`,
  // Any service can have a token in the path or the query of its URL.
  raw`[/=](?=${tokenCharacter}{0,40}?(?:${randomText}))(?<=https?://[^\s'"]{2,500})(?<secret>${tokenCharacter}+)`,
  raw`\bBearer (?<secret>[\w.~+/=-]{12,})`,
  raw`(?<![\w-])(?<secret>eyJ[\w-]{8,}\.[\w-]{8,}\.[\w-]*)`,
];

const forms = [
  ...formsInAnyCase.map((form) => new RegExp(form, 'gi')),
  ...formsInExactCase.map((form) => new RegExp(form, 'g')),
];

/** The forms with the name of a secret take long to compile and to run, and few texts have such a name. */
const formsWithoutName = forms.filter(({ source }) => !source.includes(secretEnding));
const hasName = new RegExp(`${tellingWord}|${queryName}`, 'i');

/** Results repeat the same sentences in every run, and hardly any has a secret. */
const hasForm = memoize((text) =>
  (hasName.test(text) ? forms : formsWithoutName).some((form) => text.search(form) >= 0),
);

/** Of a shell, or of the template of a record. */
const variable = /^(?:\\?")?(?:\$[({]|(?:\$[A-Za-z_]\w*|\{[a-z:]{2,9}\}?)(?:\\?")?$)/;
/** Kafka logs `[hidden]` in place of a password. */
const emptyOrMasked = /^['"\\]{0,4}(?:\*{3}\d*|…|null|true|false|\[hidden\])?['"\\,:;.)]{0,8}$/;

/** @param replace gets each secret without its quotes */
export function replaceSecretForms(text: string, replace: (secret: string) => string): string {
  if (!hasForm(text)) return text;
  const replaceMatch = (match: string, ...details: unknown[]): string => {
    const { name, secret } = details.at(-1) as { name?: string; secret: string };
    if (variable.test(secret) || emptyOrMasked.test(secret)) return match;
    // In a sentence, punctuation can follow the value.
    if (name !== undefined && isHarmlessSetting(name, secret.replace(/[,:;.)]{1,3}$/, ''))) return match;
    const unquoted = secret.replace(/^('\\''|\\?"|')(.*)\1$/s, '$2').replaceAll("'\\''", "'");
    return match.slice(0, -secret.length) + replace(unquoted);
  };
  return forms.reduce((masked, form) => masked.replace(form, replaceMatch), text);
}
