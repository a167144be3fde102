"""A minimal client for PostgreSQL's protocol 3.0. It logs in by trust, or by SCRAM-SHA-256 (RFC 5802) without SASLprep."""
import hashlib, hmac, os, socket, struct
from base64 import b64decode, b64encode
from functools import cache

AUTH_OK, AUTH_SASL = 0, 10


class DatabaseError(Exception):
    pass


@cache
def salted(password: str, salt: str, rounds: int) -> bytes:
    return hashlib.pbkdf2_hmac("sha256", password.encode(), b64decode(salt), rounds)


def sign(key: bytes, text: str) -> bytes:
    return hmac.digest(key, text.encode(), "sha256")


class Session:
    def __init__(self, connection: socket.socket):
        self.connection = connection
        self.reader = connection.makefile("rb")

    def log_in(self, user: str, password: str, database: str) -> None:
        settings = f"user\0{user}\0database\0{database}\0client_encoding\0UTF8\0\0"
        self.send(b"", struct.pack("!HH", 3, 0) + settings.encode())
        method = int.from_bytes(self.receive()[1][:4])
        if method == AUTH_SASL:
            self.prove(password)
        elif method != AUTH_OK:
            raise DatabaseError("only trust and scram-sha-256 authentication are supported")
        self.results()

    def query(self, sql: str) -> list[str]:
        """Returns the first column of each row."""
        self.send(b"Q", sql.encode() + b"\0")
        return self.results()

    def prove(self, password: str) -> None:
        if not password:
            raise DatabaseError("fe_sendauth: no password supplied")
        nonce = os.urandom(18).hex()
        first = f"n=,r={nonce}"
        self.send(b"p", b"SCRAM-SHA-256\0" + struct.pack("!I", len(first) + 3) + f"n,,{first}".encode())
        challenge = self.receive()[1][4:].decode()
        fields = dict(field.split("=", 1) for field in challenge.split(","))
        if not fields["r"].startswith(nonce):
            raise DatabaseError("unexpected response")
        secret = salted(password, fields["s"], int(fields["i"]))
        final = f"c=biws,r={fields['r']}"
        exchange = f"{first},{challenge},{final}"
        key = sign(secret, "Client Key")
        proof = bytes(a ^ b for a, b in zip(key, sign(hashlib.sha256(key).digest(), exchange)))
        self.send(b"p", f"{final},p=".encode() + b64encode(proof))
        if self.receive()[1][4:] != b"v=" + b64encode(sign(sign(secret, "Server Key"), exchange)):
            raise DatabaseError("incorrect server signature")

    def results(self) -> list[str]:
        """Reads rows until the server is ready for a query."""
        cells = []
        while True:
            kind, body = self.receive()
            if kind == b"Z":
                return cells
            if kind == b"D":
                size = int.from_bytes(body[2:6], signed=True)
                cells.append("null" if size < 0 else body[6 : 6 + size].decode())

    def send(self, kind: bytes, body: bytes) -> None:
        self.connection.sendall(kind + struct.pack("!I", len(body) + 4) + body)

    def receive(self) -> tuple[bytes, bytes]:
        kind, size = struct.unpack("!cI", self.read(5))
        if not 4 <= size < 2**24:
            raise DatabaseError("unexpected response")
        body = self.read(size - 4)
        if kind == b"E":
            fields = {field[:1]: field[1:] for field in body.decode(errors="replace").split("\0")}
            raise DatabaseError(f"FATAL:  {fields['M']}" if fields["S"] == "FATAL" else fields["M"])
        return kind, body

    def read(self, size: int) -> bytes:
        data = self.reader.read(size)
        if len(data) < size:
            raise DatabaseError("connection reset by peer")
        return data


def query(host: str, user: str, password: str, database: str, sql: str, timeout: float) -> list[str]:
    """Runs SQL on a new connection. Raises DatabaseError or OSError."""
    with socket.create_connection((host, 5432), timeout) as connection:
        session = Session(connection)
        with session.reader:
            session.log_in(user, password, database)
            return session.query(sql)
