/** Signs ops of a group or the roster, and sends them with retries. */
import type { ChatId } from '../../model';
import { sleep } from '../base/environment';
import { required } from '../base/errors';
import { MAX_HEADS, type Op } from '../protocol/group';
import { hlcAt, opContent, type OpFields, opId } from '../protocol/records';
import type { Signature } from '../protocol/signing';
import { addressIn, Term } from '../protocol/terms';
import { isHash, isHlcFor, type WireOp } from '../protocol/wire';
import { Groups } from './groups';
import { type Api, ApiError, hasCode, type OpResult, Unreachable } from './node/api';
import { OpVerifier } from './op-verifier';
import type { Session } from './session';

const ATTEMPTS = 4;
const BACKOFF_MS = 1_000;
/** The maximum number of ops in one request. */
const BATCH = 100;
/** The maximum number of limited ops that one change references. */
const MAX_NAMED = 20_000;
/** How often the node may reject one change with further ops to reference. */
const MAX_ROUNDS = 100;

/** How many signed times are tried for an op id below a given one. */
const MAX_ID_TRIALS = 1_000;

/** A requested change; `prev` is added when it is signed. */
export type Change = Omit<OpFields, 'prev'>;
type SignedOp = OpFields & Signature & { readonly ts: number };

interface SignOptions {
  /** Whether an add demotes an admin, or is a successor's join. Like a removal, it is then signed with the device's own time. */
  readonly endsRole?: boolean | undefined;
  /** Whether the user turns a link off. It ends by ancestry, so the op's date hides nothing, and any clock will do. */
  readonly turnsLinkOff?: boolean | undefined;
  /** An op id that the new ops should stay below, since the lower id is senior at equal depth. Best-effort. */
  readonly idBelow?: string | undefined;
}

export interface SendOptions extends SignOptions {
  /** The chat's local ops. Any other op is downloaded and verified before it is referenced. */
  readonly known?: readonly Op[];
  /** Whether the new ops deliberately invalidate ops that they do not reference. */
  readonly undo?: boolean;
  /** Called before `count` more limited ops are referenced. It can veto that by rejecting. */
  readonly beforeReferencing?: (count: number) => Promise<void>;
}

interface Answer {
  readonly results: readonly OpResult[];
}

interface Signing {
  readonly id: string;
  /** The peer id of the node that the op is signed for. */
  readonly node: string;
  readonly signed: SignedOp;
}

export const storedOps = async ({ store }: Session, chat: ChatId): Promise<readonly Op[]> =>
  (await store.tables.group.read(chat))?.ops ?? [];

/** Like {@link sendOps}, and adds the ops to the stored ones, so that the node cannot withhold them from their author. */
export async function sendAndStoreOps(
  session: Session,
  chat: ChatId,
  changes: readonly Change[],
  seen: readonly string[],
  options: SendOptions = {},
): Promise<void> {
  const known = await storedOps(session, chat);
  const sent = await sendOps(session.api, chat, changes, seen, { ...options, known });
  if (known.length > 0) await new Groups(session).arrived(chat, sent);
}

/** Whether a node must not date an op, since that date decides which records are hidden or erased. */
function needsOwnTime(op: OpFields, { endsRole = false, turnsLinkOff }: SignOptions): boolean {
  if (op.op === 'remove') return !turnsLinkOff;
  return endsRole || op.op === 'purge' || addressIn(op, Term.replaces) !== undefined;
}

export async function signOp(api: Api, chat: ChatId, op: OpFields, options: SignOptions = {}): Promise<Signing> {
  const { idBelow } = options;
  const now = await (needsOwnTime(op, options) ? api.ownSigningTime() : api.signingTime());
  const { peer_id: node } = await api.node();
  const content = opContent(chat, op);
  const times = idBelow ? Array.from({ length: MAX_ID_TRIALS }, (_, earlier) => now - earlier) : [];
  const ts = times.find(time => idBelow && opId(api.signer.address, time, content) < idBelow) ?? now;
  const signature = await api.sign({ record: 'member', content }, ts, node);
  return { id: opId(api.signer.address, ts, content), node, signed: { ...op, ts, ...signature } };
}

/**
 * Sends a chain of ops that descends from all of `seen`. If the node reports limited ops that an op has not seen, the
 * op is sent again with references to them.
 * @param seen the heads first, since only the first op of a chain can reference them
 * @returns the accepted ops in the node's form, preceded by their ancestors that were not `known`
 */
export async function sendOps(
  api: Api,
  chat: ChatId,
  changes: readonly Change[],
  seen: readonly string[],
  { known = [], undo, beforeReferencing, ...signOptions }: SendOptions = {},
): Promise<WireOp[]> {
  const verifier = new OpVerifier(api, chat, known);
  if (changes.length > 0) await verifier.verify(seen);
  const sent: WireOp[] = [];
  let names = [...new Set(seen)];
  let left = changes;
  let batch = BATCH;
  let rounds = 0;
  const named = new Set<string>();
  while (left.length > 0) {
    const { ops, rests } = await signChain(api, chat, left.slice(0, batch), names, signOptions);
    const body = { ops: ops.map(({ signed }) => signed), ...(undo && { undo }) };
    const answer = await postOps(api, `/groups/${chat}/ops`, body).catch(e => {
      if (hasCode(e, 'stale_prev')) return e;
      throw e;
    });
    const refusal = answer instanceof ApiError && answer;
    const taken = refusal ? Math.max(0, answer.results.findIndex(isRejected)) : ops.length;
    ops.slice(0, taken).forEach(({ id, node, signed }, i) => {
      // An invalid timestamp must not make the device drop the user's own op.
      const reported = answer.results[i]?.hlc;
      const hlc = isHlcFor(reported, signed.ts) ? reported : hlcAt(signed.ts);
      sent.push({ ...signed, op_id: id, author: api.signer.address, origin: node, hlc });
    });
    if (taken > 0) {
      const { done, unnamed } = required(rests[taken - 1], 'op');
      names = [required(ops[taken - 1], 'op').id, ...unnamed];
      left = left.slice(done);
      if (done > 0) {
        rounds = 0;
        named.clear();
      }
    }
    if (!refusal) continue;
    const unseen = unseenIn(refusal).filter(id => !named.has(id));
    if (unseen.length === 0 || named.size + unseen.length > MAX_NAMED || ++rounds > MAX_ROUNDS) throw refusal;
    await beforeReferencing?.(unseen.length);
    await verifier.verify(unseen);
    unseen.forEach(id => named.add(id));
    names = [...new Set([...names, ...unseen])];
    // Stop batching: the next changes may be rejected too, and would be signed again each time.
    batch = 1;
  }
  return [...verifier.downloaded, ...sent];
}

/** Signs the ops of one request. If one op cannot reference all of `names`, empty `configure` ops are prepended. */
async function signChain(
  api: Api,
  chat: ChatId,
  changes: readonly Change[],
  names: readonly string[],
  options: SignOptions,
) {
  const configure: Change = {
    op: 'configure',
    target: api.signer.address,
    role: 'member',
    kind: required(changes[0], 'change').kind,
  };
  const ops: Signing[] = [];
  /** The progress after each op: the number of completed changes, and the ids not yet referenced. */
  const rests: { done: number; unnamed: readonly string[] }[] = [];
  for (let done = 0, unnamed = names; done < changes.length && ops.length < BATCH;) {
    const all = [...ops.slice(-1).map(({ id }) => id), ...unnamed];
    unnamed = all.slice(MAX_HEADS);
    const change = unnamed.length > 0 ? configure : required(changes[done++], 'change');
    const op = change.op === 'create' ? change : { ...change, prev: all.slice(0, MAX_HEADS).sort() };
    ops.push(await signOp(api, chat, op, options));
    rests.push({ done, unnamed });
  }
  return { ops, rests };
}

const isRejected = ({ status }: OpResult): boolean => status === 'rejected';

function unseenIn({ members, results }: ApiError): string[] {
  const unseen = results.find(isRejected)?.unseen ?? members['unseen'];
  return Array.isArray(unseen) ? unseen.filter(isHash) : [];
}

/**
 * Sends signed ops, and retries with the same ones. Newly signed ops would have other ids, and both sets might be
 * stored. Fails if any op is rejected.
 */
export async function postOps(api: Api, path: string, body: object): Promise<Answer> {
  const { url } = api;
  for (let attempt = 1; ; attempt++) {
    if (api.url !== url) throw new Unreachable('the ops are signed for another node');
    try {
      const { results } = await api.post<Answer>(path, body);
      const rejected = results.find(isRejected);
      if (!rejected) return { results };
      const detail = 'a part of the change was rejected';
      throw new ApiError(409, rejected.code ?? 'refused', detail, 0, undefined, results, { ...rejected });
    } catch (e) {
      if (!(e instanceof Unreachable) || attempt === ATTEMPTS) throw e;
      await sleep(api.env, attempt * BACKOFF_MS);
    }
  }
}
