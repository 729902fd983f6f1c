/** The errors that the engine reports to the UI. */
import type { Person } from './people';
import type { Time } from './values';

/** Why an invite link cannot be used. */
export type LinkEnd =
  'expired' | 'used_up' | 'revoked' | 'inviter_left' | 'removed' | 'group_full' | 'members_only' | 'too_many_waiting';

/** The error with which the engine's functions reject. */
export class Refusal extends Error {
  constructor(readonly problem: Problem) {
    super(problem.code);
    this.name = 'Refusal';
  }
}

export type Problem =
  /** A bug in the client, which has been reported. */
  | { readonly code: 'unexpected' }
  /** The device's clock is off by `ms`; positive if it is slow. */
  | { readonly code: 'clock'; readonly ms: number }
  /** A removal or a change must follow a record that is dated so far ahead of the node's clock. */
  | { readonly code: 'texts_ahead'; readonly ms: number }
  /** The node is busy. The engine retries by itself at `until`. */
  | { readonly code: 'busy'; readonly until: Time }
  | {
      readonly code:
        | 'offline'
        | 'node_unavailable'
        | 'node_full'
        | 'not_member'
        | 'not_admin'
        | 'senior_admin'
        | 'no_other_admin'
        | 'group_changed'
        | 'group_busy'
        | 'group_frozen';
    }
  /** The session at the application or proxy in front of the node has ended. Unsent messages wait for the login. */
  | { readonly code: 'login_required' }
  /** The browser's storage is full. The engine resumes automatically once there is space. */
  | { readonly code: 'storage_full' }
  /** The other user of the dialog is out of the network. */
  | { readonly code: 'no_reader' }
  | { readonly code: 'too_long'; readonly bytes: number; readonly limit: number }
  /** The other user of the dialog has published no key. */
  | { readonly code: 'no_key'; readonly person: Person }
  /** `group_full`: a group may not grow beyond `limit` members. `too_many`: it has more than can be encrypted for. */
  | { readonly code: 'group_full' | 'too_many'; readonly limit: number }
  /** The user's encryption keys were replaced on another device: `account.useWords` or `account.resetEncryptionKey`. */
  | { readonly code: 'keys_replaced'; readonly time: Time }
  /**
   * The node has no encryption key of the user, or hides it. `account.resetEncryptionKey` announces this device's key.
   */
  | { readonly code: 'keys_unknown' }
  /** This group has more ops than the web client can resolve, or they are too complex. */
  | { readonly code: 'group_too_large' }
  /** A defect keeps this device from applying an op of the group or of the roster, so it sends nothing there. */
  | { readonly code: 'op_failed' }
  /** The node withholds some ops of this group. */
  | { readonly code: 'node_withholds' }
  /** Secrets can be entered only over HTTPS or on this machine. */
  | { readonly code: 'exposed' }
  /**
   * A file exceeds `limit` bytes. `names` lists the files, if known. `isVideo`: the client has tried to compress a
   * video among them.
   */
  | {
      readonly code: 'file_too_large';
      readonly limit: number;
      readonly names?: readonly string[];
      readonly isVideo?: boolean;
    }
  | { readonly code: 'too_many_files'; readonly limit: number }
  | { readonly code: 'file_unreadable' }
  | { readonly code: 'archive_damaged' | 'archive_no_space' }
  /** The tab was closed before a file was encrypted, or the browser deleted the file before it was sent. */
  | { readonly code: 'file_lost' }
  /** A file cannot be loaded or kept, for the reasons that `FileState` has. */
  | { readonly code: 'file_gone' | 'file_damaged' | 'file_no_space' }
  /**
   * In order: the browser forbids notifications, its push service failed, the node does not know that service, or the
   * node's limit is reached.
   */
  | { readonly code: 'push_forbidden' | 'push_failed' | 'push_unknown' | 'push_full' }
  /** A recovery word is not in the list of words. Positions count from 1. */
  | { readonly code: 'word_unknown'; readonly position: number }
  | { readonly code: 'word_count'; readonly count: number }
  | { readonly code: 'words_checksum' | 'words_no_account' | 'words_replaced' }
  /** A passkey cannot be used. `passkey_wrong`: it does not belong to the signed-in account. */
  | { readonly code: 'passkey_no_account' | 'passkey_replaced' | 'passkey_wrong' | 'passkey_not_created' }
  | { readonly code: 'wrong_passphrase' | 'wrong_words' | 'not_a_copy' | 'storage_failed' | 'storage_lost' }
  /**
   * Linking a device failed. `code_used_twice`: a second request or another message came. `code_declined`: the old
   * device gave no keys.
   */
  | { readonly code: 'not_a_code' | 'code_expired' | 'code_used_twice' | 'code_declined' }
  /** A key file or another device has the key of a different user than this browser. */
  | { readonly code: 'other_user' }
  /** This browser has the account that wants to move here, but with another encryption secret. */
  | { readonly code: 'other_secret' }
  /** Another member has this name, or one that looks the same. */
  | { readonly code: 'name_taken' }
  /** The link is damaged, the node does not know it, or the node's answer does not match it. */
  | { readonly code: 'link_invalid' }
  /** The invite link is no longer valid. `ask` is its creator. `admin` is an unverified name from the link. */
  | { readonly code: 'link_ended'; readonly reason: LinkEnd; readonly ask?: Person; readonly admin?: string }
  /** The link is for a node, not for a person. */
  | { readonly code: 'link_for_node' }
  /**
   * This account is not in the node's private network. Its history stays readable. `removed`: the node says that it was
   * removed or has left. `replaced`: a new account has taken its place. `lost`: the node has served it before, and has
   * lost its join. `waiting`: no admin has approved it yet.
   */
  | {
      readonly code: 'not_invited';
      readonly removed?: boolean;
      readonly replaced?: boolean;
      readonly lost?: boolean;
      readonly waiting?: boolean;
    }
  /** An admin has removed the user from this listed group. */
  | { readonly code: 'banned' }
  /** The user has created listed groups, or joined this one, too often today. */
  | { readonly code: 'daily_limit' }
  /** At most `limit` listed groups can be for everyone. */
  | { readonly code: 'too_many_for_everyone'; readonly limit: number }
  /** The account awaits a link that replaces it, and this is another kind of link. */
  | { readonly code: 'link_not_replacement' }
  /** The link replaces another account than that of this device. */
  | { readonly code: 'link_for_other' }
  /** The node itself is no longer in its private network. */
  | { readonly code: 'node_removed' }
  /** The node is not of the private network that this device has joined. */
  | { readonly code: 'other_network' }
  /** The action would make `count` joins permanent. Ask the user, and call again with `confirmed`. */
  | { readonly code: 'many_joins'; readonly count: number }
  /** The user stores more than `limit` bytes on the nodes, so large messages are refused. */
  | { readonly code: 'quota_exceeded'; readonly limit: number }
  /** The node has little free disk space, so large messages are refused. */
  | { readonly code: 'disk_low' }
  /** `reason` is the node's error code, for which the UI may have its own text. */
  | { readonly code: 'refused'; readonly detail: string; readonly requestId?: string; readonly reason?: string };
