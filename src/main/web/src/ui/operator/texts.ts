import { computed } from '@preact/signals';
import de from '../../texts/operator.de.json';
import en from '../../texts/operator.en.json';
import { language, createTranslator, type Translation } from '../shared/texts';

/** The operator's texts are in separate files, since few users ever see them. */
const LANGUAGES: Record<typeof language.value, Translation<typeof en>> = { en, de };

export type Key = keyof typeof en;

export const t = createTranslator(computed(() => LANGUAGES[language.value]));
