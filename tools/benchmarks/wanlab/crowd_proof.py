"""Makes a valid Groth16 proof for any file, so that the benchmark needs no prover.

The key's secrets are the constants below, so its proofs show nothing. A node verifies and binds them like any other.
"""

import hashlib
import json
from pathlib import Path

# An element of BN254's quadratic extension field is a pair, and a point is a pair of such elements.
Element = tuple[int, int]
Point = tuple[Element, Element]

PRIME = 21888242871839275222246405745257275088696311157297823662689037894645226208583
G1 = (1, 0), (2, 0)
G2 = (
    (
        10857046999023057135944570762232829481370756359578518086990519993285655852781,
        11559732032986387107991004021392285783925812861821192530917403151452391805634,
    ),
    (
        8495653923123431417604973247489272438418190587263600148770280649306958101930,
        4082367875863433681332203403145435568316851327593401208105741076214120093531,
    ),
)
ALPHA, BETA, GAMMA, DELTA, C = 3, 5, 7, 11, 13
INPUT_WEIGHTS = 17, 19, 23


def minus(a: Element, b: Element) -> Element:
    return (a[0] - b[0]) % PRIME, (a[1] - b[1]) % PRIME


def times(a: Element, b: Element) -> Element:
    return (a[0] * b[0] - a[1] * b[1]) % PRIME, (a[0] * b[1] + a[1] * b[0]) % PRIME


def divide(a: Element, b: Element) -> Element:
    scale = pow(b[0] ** 2 + b[1] ** 2, -1, PRIME)
    return times(a, (b[0] * scale, -b[1] * scale))


def add(p: Point, q: Point) -> Point:
    """All scalars here are far below the group's order, so no sum is the point at infinity."""
    if p == q:
        slope = divide(times((3, 0), times(p[0], p[0])), times((2, 0), p[1]))
    else:
        slope = divide(minus(q[1], p[1]), minus(q[0], p[0]))
    x = minus(minus(times(slope, slope), p[0]), q[0])
    return x, minus(times(slope, minus(p[0], x)), p[1])


def multiple(scalar: int, point: Point) -> Point:
    if scalar == 1:
        return point
    even = multiple(scalar // 2, add(point, point))
    return add(even, point) if scalar % 2 else even


def g1(scalar: int) -> list[str]:
    return [str(it[0]) for it in multiple(scalar, G1)] + ["1"]


def g2(scalar: int) -> list[list[str]]:
    return [[str(a), str(b)] for a, b in multiple(scalar, G2)] + [["1", "0"]]


def proof_options(file: Path) -> list[str]:
    """Writes a proof beside the file in the format of snarkjs, and returns the options that attach it."""
    halves = divmod(int(hashlib.sha256(file.read_bytes()).hexdigest(), 16), 1 << 128)
    inputs = sum(weight * it for weight, it in zip(INPUT_WEIGHTS, (1, *halves)))
    a = ALPHA * BETA + inputs * GAMMA + C * DELTA
    system = {"protocol": "groth16", "curve": "bn128"}
    key = {
        "nPublic": len(halves),
        "vk_alpha_1": g1(ALPHA),
        "vk_beta_2": g2(BETA),
        "vk_gamma_2": g2(GAMMA),
        "vk_delta_2": g2(DELTA),
        "IC": [g1(weight) for weight in INPUT_WEIGHTS],
    }
    documents = {
        "key": system | key,
        "proof": system | {"pi_a": g1(a), "pi_b": g2(1), "pi_c": g1(C)},
        "inputs": [str(half) for half in halves],
    }
    options = ["--hash-inputs=0,1"]
    for name, document in documents.items():
        path = file.with_name(f"{name}.json")
        path.write_text(json.dumps(document))
        options.append(f"--{name}={path}")
    return options
