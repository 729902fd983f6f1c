// Prints the SBOM of a release: node sbom.mjs MAVEN_SBOM LICENCES RUNTIME_RELEASE.
// To Maven's list of Java libraries it adds the npm packages that the web client contains, and the Java runtime.
import { readFileSync } from 'node:fs';

const [maven, licences, release] = process.argv.slice(2).map(file => readFileSync(file, 'utf8'));
const lock = JSON.parse(readFileSync(new URL('../src/main/web/package-lock.json', import.meta.url), 'utf8'));

function npmPackage([, name, version, licence]) {
  const purl = `pkg:npm/${name.replace('@', '%40')}@${version}`;
  const sha512 = lock.packages[`node_modules/${name}`].integrity.replace('sha512-', '');
  return {
    type: 'library',
    'bom-ref': purl,
    name,
    version,
    hashes: [{ alg: 'SHA-512', content: Buffer.from(sha512, 'base64').toString('hex') }],
    licenses: [{ expression: licence }],
    purl,
  };
}

function runtime() {
  const field = name => release.match(new RegExp(`^${name}="(.*)"$`, 'm'))[1];
  return {
    type: 'platform',
    'bom-ref': 'runtime',
    publisher: field('IMPLEMENTOR'),
    name: 'OpenJDK',
    version: field('JAVA_RUNTIME_VERSION'),
    description: `The Java runtime of the archive and the Debian package, with the modules ${field('MODULES')}`,
    licenses: [{ expression: 'GPL-2.0-only WITH Classpath-exception-2.0' }],
    purl: `pkg:generic/openjdk@${field('JAVA_VERSION')}`,
  };
}

const packages = [...licences.matchAll(/^(\S+) (\d\S*) \((.+)\)$/gm)].map(npmPackage);
if (packages.length === 0) throw new Error('the list of licences names no npm package');
const added = [...packages, runtime()];

const sbom = JSON.parse(maven);
sbom.components.push(...added);
const parley = sbom.dependencies.find(({ ref }) => ref === sbom.metadata.component['bom-ref']);
parley.dependsOn.push(...added.map(component => component['bom-ref']));
console.log(JSON.stringify(sbom, null, 2));
