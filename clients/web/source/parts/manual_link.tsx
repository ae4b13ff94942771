import type { JSX } from 'preact';

/** Only the pages of the site have a manual beside them; packaging/site/build_site.py says where. */
export function ManualLink(): JSX.Element | null {
  const link = document.querySelector<HTMLLinkElement>('link[rel=help]');
  return link && <a href={link.href}>Manual</a>;
}
