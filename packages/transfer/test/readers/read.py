"""For each line with a file in base64, prints its keys and values as a JSON object, or null if Python refuses it.

For TOML a line is followed by what the import has read. A value that means the same is printed as the import has it.
"""
import base64, configparser, csv, io, json, sys, tomllib


def read_ini(text, _):
    parser = configparser.ConfigParser(interpolation=None, strict=False)
    parser.optionxform = str
    parser.read_file(io.StringIO(text, newline=None))
    return {f"{section}/{name}": value for section in parser for name, value in parser[section].items()}


def read_csv(text, _):
    header, *rows = csv.reader(io.StringIO(text, newline=""), delimiter=text[3], strict=True)
    return {row[0]: row[1] for row in rows if "".join(row).strip()}


def same(value, stored):
    """Whether a part of stored JSON is the value of TOML."""
    if isinstance(value, list):
        return isinstance(stored, list) and len(value) == len(stored) and all(map(same, value, stored))
    if isinstance(value, dict):
        return value.keys() == stored.keys() and all(same(value[name], stored[name]) for name in value)
    if hasattr(value, "isoformat"):
        stored = tomllib.loads(f"v = {stored}")["v"]
    return repr(value) == repr(stored)


def read_toml(text, imported):
    def leaves(table, folder):
        for name, value in table.items():
            if isinstance(value, dict) and value:
                yield from leaves(value, f"{folder}{name}/")
            else:
                yield folder + name, value

    def shown(value, stored):
        if isinstance(value, str) or stored is None:
            return str(value)
        parsed = json.loads(stored) if isinstance(value, (list, dict)) else tomllib.loads(f"v = {stored}")["v"]
        is_same = same(value, parsed) if isinstance(value, (list, dict)) else repr(value) == repr(parsed)
        return stored if is_same else repr(value)

    return {key: shown(value, imported.get(key)) for key, value in leaves(tomllib.loads(text), "")}


for line in sys.stdin:
    file, imported = line.split(" ", 1)
    try:
        print(json.dumps(globals()[f"read_{sys.argv[1]}"](base64.b64decode(file).decode(), json.loads(imported) or {})))
    except (configparser.Error, csv.Error, tomllib.TOMLDecodeError, IndexError):
        print("null")
