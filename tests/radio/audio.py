"""A cable between two sound-card modems: what one writes into the pipe comes out at the sound's own pace, with silence between.

    audio.py PIPE SAMPLES_A_SECOND
"""
import os
import sys
import time

pipe, piece = os.open(sys.argv[1], os.O_RDWR | os.O_NONBLOCK), 2 * int(sys.argv[2]) // 50
began, waiting = time.monotonic(), b""
for step in range(50 * 3600):
    try:
        waiting += os.read(pipe, 1 << 20)
    except BlockingIOError:
        pass
    sys.stdout.buffer.write(waiting[:piece].ljust(piece, b"\0"))
    sys.stdout.flush()
    waiting = waiting[piece:]
    time.sleep(max(0, began + step / 50 - time.monotonic()))
