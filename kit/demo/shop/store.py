"""The shop's products, orders and payments, as its environment variables configure them."""
import os, re, socket
from collections.abc import Iterator
from contextlib import closing, contextmanager
from http.client import HTTPConnection, HTTPException

import postgres

CATALOG = "/etc/shop/products.txt"
TIMEOUT = 2  # seconds
# The columns that a release reads besides `reference`, and that its `shop migrate` adds.
ADDED_COLUMNS = {"1.2": ["note"], "1.3": ["note", "coupon"]}


class AppError(Exception):
    """A failure that the shop logs."""


def read(path: str) -> str:
    try:
        with open(path, encoding="utf-8", errors="replace", newline="") as file:
            return file.read()
    except OSError as error:
        raise AppError(f"cannot read {path}: {error.strerror}")


@contextmanager
def using(dependency: str) -> Iterator[None]:
    """Names the dependency in any error."""
    try:
        yield
    except (socket.gaierror, UnicodeError):
        raise AppError(f"{dependency}: no such host")
    except TimeoutError:
        raise AppError(f"{dependency}: connection timed out")
    except OSError as error:
        raise AppError(f"{dependency}: {(error.strerror or str(error)).lower()}")
    except (AppError, HTTPException, postgres.DatabaseError) as error:
        raise AppError(f"{dependency}: {error}")


def takes_cards() -> bool:
    url = os.environ.get("PAYMENTS_URL")
    if not url:
        return False
    with using(f"payments at {url}"):
        parts = re.fullmatch(r"http://([\w.-]+(?::\d+)?)(/\S*)?", url)
        if not parts:
            raise AppError("not an http:// address")
        with closing(HTTPConnection(parts[1], timeout=TIMEOUT)) as connection:
            connection.request("GET", parts[2] or "/")
            response = connection.getresponse()
            if response.status >= 400:
                raise AppError(f"status {response.status}")
            if response.read().startswith(b"approved"):
                return True
    raise AppError("PAYMENTS_URL does not lead to a payment service")


class Store:
    def __init__(self, version: str):
        self.added = ADDED_COLUMNS.get(version, [])
        path = os.environ.get("DB_PASSWORD_FILE")
        self.password = read(path).removesuffix("\n") if path else os.environ.get("DB_PASSWORD", "")
        self.host = os.environ.get("DB_HOST")
        self.in_memory: list[str] = []
        catalog = read(CATALOG) if os.path.exists(CATALOG) else "Kettle,39\nTeapot,28\nMug,12"
        rows = (f"{line},".split(",") for line in catalog.split("\n"))
        self.products = [(name.strip(), price.strip()) for name, price, *_ in rows if name.strip()]

    def orders(self) -> list[str]:
        columns = ", ".join(["reference", *self.added])
        return self.on_orders(f"SELECT {columns} FROM orders") if self.host else self.in_memory

    def save(self, order: str) -> None:
        takes_cards()
        if self.host:
            self.on_orders("INSERT INTO orders (reference) VALUES ('%s')" % order.replace("'", "''"))
        else:
            self.in_memory.append(order)

    def on_orders(self, sql: str) -> list[str]:
        """The database may be replaced with an empty one at any time, so the table is created whenever it's missing."""
        try:
            return self.query(sql)
        except AppError as error:
            if not str(error).endswith('relation "orders" does not exist'):
                raise
        # Without the lock, one of two replicas that create the table at once would fail.
        lock = "DO 'BEGIN PERFORM pg_advisory_xact_lock(1); END'"
        return self.query(f"{lock}; CREATE TABLE IF NOT EXISTS orders (reference text); {sql}")

    def query(self, sql: str) -> list[str]:
        user = os.environ.get("DB_USER", "postgres")
        with using(f"database at {self.host}"):
            return postgres.query(self.host, user, self.password, os.environ.get("DB_NAME", user), sql, TIMEOUT)
