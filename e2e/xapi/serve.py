"""Serves the learning record store Ralph on a free port of loopback, and prints the port."""
import socket

import uvicorn
from ralph.backends.data.base import BaseOperationType
from ralph.backends.lrs.fs import FSLRSBackend

# By default, Ralph's backend for files accepts only one write.
FSLRSBackend.default_operation_type = BaseOperationType.APPEND

from ralph.api import app

listener = socket.create_server(("127.0.0.1", 0))
print(listener.getsockname()[1], flush=True)
uvicorn.Server(uvicorn.Config(app, log_level="warning")).run([listener])
