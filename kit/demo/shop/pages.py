"""The shop's HTML."""
import os, re, socket

VERSION = os.environ["SHOP_VERSION"]
INSTANCE = socket.gethostname()

with open(os.path.join(os.path.dirname(__file__), "head.html"), encoding="utf-8") as file:
    HEAD = file.read()


def escaped(text: str) -> str:
    return re.sub('[&<>"]', lambda sign: f"&#{ord(sign[0])};", text)


def page(main: str) -> str:
    return f"{HEAD}<main>{main}</main><footer>Version {VERSION}, served by {escaped(INSTANCE)}</footer>\n"


def front_page(products: list[tuple[str, str]], payment: str, orders: int) -> str:
    cards = "".join(
        f'<article><svg viewBox="0 0 64 48" aria-hidden="true"><use href="#p{i % 4}"/></svg>'
        f"<b>{escaped(name)}</b><span>${escaped(price)}</span>"
        f'<button name="product" value="{i}" aria-label="Buy {escaped(name)}">Buy</button></article>'
        for i, (name, price) in enumerate(products)
    )
    offer = "Everything for a good cup of tea." if VERSION == "1.0" else "<b>New: gift wrapping on every order.</b>"
    return page(f'<p>{offer} {payment}. Orders so far: {orders}</p><form method="post" action="/orders">{cards}</form>')


def orders_page(orders: list[str]) -> str:
    latest = "".join(f"<li>{escaped(order)}</li>" for order in reversed(orders[-20:]))
    return page(f"<h2>Orders: {len(orders)}</h2><ul>{latest}</ul>")


def error_page(reason: str) -> str:
    return page(f"<h2>Sorry, we can't serve you right now</h2><p><code>{escaped(reason)}</code></p>")
