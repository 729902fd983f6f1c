import type { JSX } from 'preact';
import type { Conversation } from '../../../model';
import { FlagOf } from '../../components/flag';
import { Icon } from '../../components/icon';
import { lazy } from '../../components/lazy';
import { present } from '../../components/modal';
import { t } from '../../shared/texts';

const PhotoSheet = lazy(async () => (await import('./photo-sheet')).PhotoSheet);

/** The user, or a group of which the user is an admin. */
export interface PhotoOwner {
  address: string;
  name: string;
  shape: Conversation['kind'];
  picture: string | undefined;
  onChange: (picture: Uint8Array | undefined) => Promise<void>;
}

/** An avatar that the user can tap to change it. */
export function PhotoButton({ size, ...owner }: PhotoOwner & { size: number }): JSX.Element {
  const label = t(owner.picture ? 'photo.change' : 'photo.add');
  return (
    <button
      type="button"
      class="photo-button"
      aria-label={label}
      title={label}
      onClick={() => present(close => <PhotoSheet owner={owner} onClose={close} />)}
    >
      <FlagOf address={owner.address} name={owner.name} shape={owner.shape} picture={owner.picture} size={size} />
      <Icon name="image" />
    </button>
  );
}
