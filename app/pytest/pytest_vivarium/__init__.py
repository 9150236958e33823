"""Gives each test a ZooKeeper ensemble through the fixture `zookeeper`, whose type is Lab."""
from pytest_vivarium.lab import Lab
from pytest_vivarium.program import VivariumError

__all__ = ["Lab", "VivariumError"]
