"""Keeps an application busy while a scenario injects faults."""
import concurrent.futures
import contextlib
import threading

INTERVAL_SECONDS = 0.2


@contextlib.contextmanager
def repeating(step):
    """Calls `step()` on another thread until the block ends. If a step fails, no other follows, and the block raises its error."""
    stopped = threading.Event()

    def repeat():
        while not stopped.wait(INTERVAL_SECONDS):
            step()

    with concurrent.futures.ThreadPoolExecutor() as pool:
        steps = pool.submit(repeat)
        try:
            yield
        finally:
            stopped.set()
            steps.result()
