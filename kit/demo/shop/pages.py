"""The shop's HTML."""
import json, os, re, socket
from pathlib import Path

VERSION = os.environ["SHOP_VERSION"]
INSTANCE = socket.gethostname()

HEAD = Path(__file__).with_name("head.html").read_text(encoding="utf-8")
WORDS = json.loads(Path(__file__).with_name("words.json").read_text(encoding="utf-8"))


def language_for(accept_language: str) -> str:
    """Browsers list the language that their user prefers first."""
    return "ko" if re.match(r"ko\b", accept_language, re.IGNORECASE) else "en"


def escaped(text: str) -> str:
    return re.sub('[&<>"]', lambda sign: f"&#{ord(sign[0])};", text)


def page(language: str, main: str) -> str:
    words = WORDS[language]
    signature = words["signature"].format(version=VERSION, instance=escaped(INSTANCE))
    return (
        f'<!doctype html><html lang="{language}">{HEAD}'
        f'<header><h1>Little Teapot</h1><a href="/">{words["shop"]}</a><a href="/orders">{words["orders"]}</a></header>'
        f"<main>{main}</main><footer>{signature}</footer>\n"
    )


def front_page(language: str, products: list[tuple[str, str]], takes_cards: bool, orders: int) -> str:
    words = WORDS[language]
    cards = "".join(
        f'<article><svg viewBox="0 0 64 48" aria-hidden="true"><use href="#p{i % 4}"/></svg>'
        f"<b>{escaped(name)}</b><span>${escaped(price)}</span>"
        f'<button name="product" value="{i}" aria-label="{words["buyProduct"].format(name=escaped(name))}">'
        f'{words["buy"]}</button></article>'
        for i, (name, price) in enumerate(products)
    )
    offer = words["slogan"] if VERSION == "1.0" else f'<b>{words["news"]}</b>'
    payment = words["card" if takes_cards else "cash"]
    form = f'<form method="post" action="/orders">{cards}</form>'
    return page(language, f'<p>{offer} {payment} {words["soFar"].format(n=orders)}</p>{form}')


def orders_page(language: str, orders: list[str]) -> str:
    latest = "".join(f"<li>{escaped(order)}</li>" for order in reversed(orders[-20:]))
    return page(language, f'<h2>{WORDS[language]["count"].format(n=len(orders))}</h2><ul>{latest}</ul>')


def error_page(language: str, reason: str) -> str:
    return page(language, f'<h2>{WORDS[language]["sorry"]}</h2><p><code>{escaped(reason)}</code></p>')
