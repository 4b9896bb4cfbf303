"""Rewrites what differs between any two servers in the output of a driver.

Zxids are counted from that of the first node, sessions get their names, and a time only says that there is one.
"""
import re
import sys

text = sys.stdin.read()
sessions = {number: name for name, number in re.findall(r"(?m)^(\w) connect =.*session=(-?\d+)", text)}
first = int(re.search(r"stat\((\d+)", text)[1])


def zxid(number):
    return number if int(number) <= 0 else "%+d" % (int(number) - first)


def time(number):
    return "time" if int(number) > 0 else number


def session(number):
    return sessions.get(number, number)


FIELDS = dict(czxid=zxid, mzxid=zxid, ctime=time, mtime=time, version=str, cversion=str, aversion=str, owner=session,
              length=str, children=str, pzxid=zxid)


def stat(match):
    return "(%s)" % " ".join(name + "=" + FIELDS[name](value) for name, value in zip(FIELDS, match[1].split()))


text = re.sub(r"(?<= zxid=)\d+", lambda match: zxid(match[0]), text)
text = re.sub(r"(?<= session=)-?\d+", lambda match: session(match[0]), text)
sys.stdout.write(re.sub(r"stat\((.*?)\)", stat, text))
