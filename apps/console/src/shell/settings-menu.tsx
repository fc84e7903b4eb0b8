import { effect } from '@preact/signals';
import type { JSX } from 'preact';
import { type Language, language, t } from '../i18n/index.js';
import { preference } from '../preferences.js';
import { Menu, type MenuItem } from '../ui/menu.js';

const THEMES = ['system', 'light', 'dark'] as const;
const LANGUAGES: Readonly<Record<Language, string>> = { en: 'English', zh: '中文' };

const theme = preference('theme', ...THEMES);
effect(() => {
  document.documentElement.dataset['theme'] = theme.value;
});

/** Theme and language of the page, and its keyboard shortcuts. */
export function SettingsMenu({ onHelp }: { readonly onHelp: () => void }): JSX.Element {
  const themes = THEMES.map(
    (each): MenuItem => ({
      label: t(`theme.${each}`),
      isChecked: each === theme.value,
      onSelect() {
        theme.value = each;
      },
    }),
  );
  const languages = Object.entries(LANGUAGES).map(
    ([each, label], i): MenuItem => ({
      label,
      startsGroup: i === 0,
      isChecked: each === language.value,
      onSelect() {
        language.value = each as Language;
      },
    }),
  );
  return (
    <Menu
      label={t('settings')}
      items={[...themes, ...languages, { label: t('help.title'), onSelect: onHelp, startsGroup: true }]}
    >
      <svg class="icon" viewBox="0 0 20 20" aria-hidden="true">
        <path d="M3 6h8m4 0h2M3 14h2m4 0h8" />
        <circle cx="13" cy="6" r="2" />
        <circle cx="7" cy="14" r="2" />
      </svg>
    </Menu>
  );
}
