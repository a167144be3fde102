import type { ImageDefinition } from '../../host/index.ts';
import { lazy } from '../../sim/index.ts';
import { demo } from './images.ts';

const shop = () => import('./shop.ts');
const alerts = () => import('./pager.ts');
const servers = () => import('./servers.ts');

/** The images of the course's projects, and the pager. Hosts have to pull them: having them already would change stored labs. */
export const shopImages: readonly ImageDefinition[] = [
  demo('shop', '1.0', lazy(shop, 'shop10')),
  demo('shop', '1.1', lazy(shop, 'shop11')),
  demo('shop', '1.2', lazy(shop, 'shop12')),
  demo('shop', '1.3', lazy(shop, 'shop13')),
  demo('shop', '2.0', lazy(shop, 'shop20')),
  demo('pay', '1', lazy(servers, 'pay')),
  demo('blog', '1.0', lazy(servers, 'blog10')),
  demo('blog', '1.1', lazy(servers, 'blog11')),
  demo('pager', '1', lazy(alerts, 'pager')),
];
