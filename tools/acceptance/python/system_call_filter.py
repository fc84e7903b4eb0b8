"""Runs a command under the SystemCallFilter of a systemd unit. Any other call ends it with SIGSYS.

usage: system_call_filter.py UNIT COMMAND...
"""
import ctypes
import os
import subprocess
import sys

KILL_PROCESS = 0x80000000
ALLOW = 0x7FFF0000


def calls_of(name):
    """The system calls of a group, as the systemd of this machine defines it."""
    if not name.startswith("@"):
        return {name}
    listed = subprocess.check_output(["systemd-analyze", "--no-pager", "syscall-filter", name], text=True)
    members = [line.strip() for line in listed.splitlines()[1:]]
    return set().union(*(calls_of(each) for each in members if each and not each.startswith("#")))


unit, *command = sys.argv[1:]
with open(unit, encoding="utf-8") as lines:
    names = [name for line in lines if line.startswith("SystemCallFilter=") for name in line.split("=")[1].split()]

seccomp = ctypes.CDLL("libseccomp.so.2")
seccomp.seccomp_init.restype = ctypes.c_void_p
context = ctypes.c_void_p(seccomp.seccomp_init(ctypes.c_uint32(KILL_PROCESS)))
for call in set().union(*map(calls_of, ["@default", *names])):
    # Calls of other architectures have negative numbers.
    number = seccomp.seccomp_syscall_resolve_name(call.encode())
    if number >= 0:
        seccomp.seccomp_rule_add(context, ctypes.c_uint32(ALLOW), number, 0)
if seccomp.seccomp_load(context) != 0:
    sys.exit("the filter cannot be loaded")
os.execv(command[0], command)
