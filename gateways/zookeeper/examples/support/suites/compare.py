"""compare.py DIRECTORY KNOWN: compares the reports in DIRECTORY/zookeeper and DIRECTORY/synod, which are JUnit's XML.

Ends with 1 if a test fails only with Synod and is not in the file KNOWN.
"""
import pathlib
import sys
from xml.etree import ElementTree


def results(directory):
    """For each test that was not skipped: None if it has passed, or why it has not."""
    found = {}
    for report in sorted(directory.rglob("*.xml")):
        for case in ElementTree.parse(report).iter("testcase"):
            name = case.get("classname").split(".")[-1] + "." + case.get("name").replace("()", "")
            faults = case.findall("failure") + case.findall("error")
            if faults:
                found[name] = " ".join((faults[0].get("type", "") + " " + faults[0].get("message", "")).split())[:150]
            elif case.find("skipped") is None:
                found[name] = None
    return found


def show(title, names, reasons):
    print("   %d %s" % (len(names), title))
    for name in sorted(names):
        print("      %s: %s" % (name, reasons.get(name, "has not run")))


directory = pathlib.Path(sys.argv[1])
known = dict(line.split(": ", 1) for line in pathlib.Path(sys.argv[2]).read_text().splitlines() if line[:1].isalpha())
real, synod = results(directory / "zookeeper"), results(directory / "synod")
pass_real, pass_synod = ({name for name, fault in each.items() if fault is None} for each in (real, synod))
only_synod = pass_real - pass_synod
print("   %d tests. %d pass with ZooKeeper, and %d of those with Synod"
      % (len(real), len(pass_real), len(pass_real & pass_synod)))
show("fail with both", real.keys() - pass_real - pass_synod, real)
show("fail only with ZooKeeper", pass_synod - pass_real, real)
show("fail only with Synod, for a known reason", only_synod & known.keys(), known)
show("fail only with Synod, for another reason", only_synod - known.keys(), synod)
sys.exit(1 if only_synod - known.keys() or not pass_real else 0)
