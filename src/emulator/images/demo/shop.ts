import type { HttpRequest, HttpResponse, Process, Program } from '../../host/index.ts';
import { second, type Co } from '../../sim/index.ts';
import { AppError, AppServer, text } from '../shared/app-server.ts';
import { errorPage, frontPage, ordersPage, type Answerer, type Product } from './shop-pages.ts';
import { languageFor } from './shop-words.ts';

/* `demo/shop`, the shop of the course's projects. `kit/demo/bin/shop` is the same program for real Docker. */

const catalogPath = '/etc/shop/products.txt';
const defaultCatalog = 'Kettle,39\nTeapot,28\nMug,12';
const warmUpSeconds = 5;
const brokenVersion = '2.0';
/** The columns that a release reads besides `reference`, and that its `shop migrate` adds. */
const addedColumns: Readonly<Record<string, readonly string[]>> = { '1.2': ['note'], '1.3': ['note', 'coupon'] };

const html = (status: number, body: string): HttpResponse => ({
  status,
  headers: { 'content-type': 'text/html; charset=utf-8' },
  body,
});

/** One product on each line: its name, a comma and its price. */
const productsIn = (catalog: string): Product[] =>
  catalog
    .split('\n')
    .map((line) => line.split(',').map((part) => part.trim()))
    .flatMap(([name, price = '']) => (name ? { name, price } : []));

class Shop extends AppServer {
  readonly #version: string;
  readonly #added: readonly string[];
  #products: readonly Product[] = [];
  /** The orders of a shop that has no database. */
  readonly #inMemory: string[] = [];

  constructor(self: Process, version: string) {
    super(self);
    this.#version = version;
    this.#added = addedColumns[version] ?? [];
  }

  /** Adds the columns that this release needs, and returns the exit status. Running it again does no harm. */
  *migrate(): Co<number> {
    try {
      yield* super.configure();
      if (!this.self.env.get('DB_HOST')) throw new AppError('DB_HOST is not set');
      for (const column of this.#added) {
        yield* this.#onOrders(`ALTER TABLE orders ADD COLUMN IF NOT EXISTS ${column} text`);
        yield* this.log('INFO', `orders has the column ${column}`);
      }
      return 0;
    } catch (error) {
      if (!(error instanceof AppError)) throw error;
      yield* this.log('FATAL', error.message);
      return 1;
    }
  }

  protected override *configure(): Co<void> {
    const { env, space } = this.self;
    yield* super.configure();
    this.#products = productsIn(space.files.exists(catalogPath) ? yield* this.read(catalogPath) : defaultCatalog);
    if (!env.get('DB_HOST')) yield* this.log('INFO', 'DB_HOST is not set, so orders stay in this container');
  }

  protected *answer(request: HttpRequest): Co<HttpResponse> {
    const path = request.target.replace(/\?.*/, '');
    const isBrowser = request.headers['user-agent']?.startsWith('Mozilla') ?? false;
    const language = languageFor(request.headers['accept-language']);
    const by = { version: this.#version, instance: this.self.space.hostname, language };
    try {
      if (by.version === brokenVersion) throw new AppError('template "checkout" not found');
      if (path === '/') return yield* this.#front(by, isBrowser);
      if (path === '/orders') return yield* this.#ordersPage(by, request);
      if (path === '/api/orders') return yield* this.#ordersApi(request);
      if (path === '/metrics') return yield* this.#metrics();
      return path === '/health' ? text(200, 'ok') : text(404, 'Not Found');
    } catch (error) {
      if (!(error instanceof AppError)) throw error;
      yield* this.log('ERROR', `${request.method} ${path} failed: ${error.message}`);
      return isBrowser ? html(500, errorPage(by, error.message)) : text(500, error.message);
    }
  }

  *#front(by: Answerer, isBrowser: boolean): Co<HttpResponse> {
    const orders = yield* this.#count();
    const takesCards = yield* this.#takesCards();
    if (isBrowser) return html(200, frontPage(by, this.#products, takesCards, orders));
    const payment = takesCards ? 'Pay by card' : 'Pay on delivery';
    const names = this.#products.map(({ name }) => name).join(', ');
    return text(200, `Little Teapot ${by.version} (${by.instance}): ${names}. ${payment}. Orders: ${orders}`);
  }

  *#ordersPage(by: Answerer, { method, body }: HttpRequest): Co<HttpResponse> {
    if (method !== 'POST') return html(200, ordersPage(by, yield* this.#list()));
    const product = this.#products[Number(/^product=(\d+)$/.exec(typeof body === 'string' ? body : '')?.[1])];
    if (!product) return text(400, 'No such product');
    yield* this.#save(`No. ${(yield* this.#count()) + 1}: ${product.name}`);
    return { status: 303, headers: { location: '/orders' }, body: '' };
  }

  *#ordersApi({ method, body }: HttpRequest): Co<HttpResponse> {
    if (method !== 'POST') return text(200, (yield* this.#list()).join('\n'));
    const order = typeof body === 'string' ? body.trim() : '';
    if (!/^.{1,80}$/.test(order)) return text(400, 'Send an order: one line of up to 80 characters');
    yield* this.#save(order);
    return text(201, `Saved ${order}`);
  }

  *#metrics(): Co<HttpResponse> {
    try {
      return text(200, `shop_database_up 1\nshop_orders ${yield* this.#count()}`);
    } catch (error) {
      if (!(error instanceof AppError)) throw error;
      return text(200, 'shop_database_up 0');
    }
  }

  *#takesCards(): Co<boolean> {
    const answer = yield* this.callPayments();
    if (answer === undefined) return false;
    if (typeof answer === 'string' && answer.startsWith('approved')) return true;
    throw new AppError('PAYMENTS_URL does not lead to a payment service');
  }

  *#save(order: string): Co<void> {
    yield* this.#takesCards();
    const saved = yield* this.#onOrders(`INSERT INTO orders (reference) VALUES ('${order.replaceAll("'", "''")}')`);
    if (!saved) this.#inMemory.push(order);
  }

  *#list(): Co<readonly string[]> {
    const columns = ['reference', ...this.#added].join(', ');
    return (yield* this.#onOrders(`SELECT ${columns} FROM orders`)) ?? this.#inMemory;
  }

  *#count(): Co<number> {
    return (yield* this.#list()).length;
  }

  /** The database may be replaced with an empty one at any time, so the table is created whenever it's missing. */
  *#onOrders(sql: string): Co<string[] | undefined> {
    try {
      return yield* this.query(sql);
    } catch (error) {
      if (!(error instanceof AppError) || !error.message.endsWith('relation "orders" does not exist')) throw error;
      return yield* this.query(`CREATE TABLE IF NOT EXISTS orders (reference text); ${sql}`);
    }
  }
}

const release = (version: string): Program =>
  function* (self) {
    const shop = new Shop(self, version);
    if (self.argv[1] === 'migrate') return yield* shop.migrate();
    const status = yield* shop.run(`Little Teapot ${version}`, 80, warmUpSeconds);
    // Requests that are under way get their answers.
    if (status === 0) yield* self.sleep(second / 2);
    return status;
  };

export const shop10 = release('1.0');
export const shop11 = release('1.1');
export const shop12 = release('1.2');
export const shop13 = release('1.3');
export const shop20 = release(brokenVersion);
