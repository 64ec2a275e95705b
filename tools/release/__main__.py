"""The commands `sbom`, `audit`, `image`, `release` and `publish`. A module is imported only when its command runs."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from argparse import ArgumentParser, Namespace
from pathlib import Path

ROOT = Path(__file__).parents[2]


def _sbom(args: Namespace) -> int:
    from tools.release.sbom import write_sboms

    return write_sboms(ROOT, args.output, os.environ)


def _audit(args: Namespace) -> int:
    from tools.release.audit import audit

    return audit(ROOT, os.environ)


def _image(args: Namespace) -> int:
    from tools.release.image import build_image

    return build_image(ROOT, args.tag, args.base, operator=args.operator, platform=args.platform)


def _images(args: Namespace) -> int:
    from tools.release.image import push_images

    return push_images(ROOT, args.registry, args.base, platform=args.platform, tag=args.tag)


def _release(args: Namespace) -> int:
    from tools.release.release import build_release

    return build_release(
        ROOT, args.output, args.base, lambda name: shutil.which(name) if args.engine in (None, name) else None
    )


def _publish(args: Namespace) -> int:
    from tools.release import promote, publish
    from tools.release.release import ReleaseError
    from tools.release.sbom import SbomError

    def find(name: str) -> str | None:
        return shutil.which(name) if args.engine in (None, name) else None

    folder = ROOT / "dist" / "publish"
    try:
        version = publish.check_tag(ROOT, args.tag)
        if args.step == "check":
            promote.check_unpublished(args.tag)
        elif args.step == "images":
            publish.push_images(ROOT, version, publish.parse_registry(args.registry), args.base, find, args.archives)
        elif args.step == "charts":
            publish.publish_charts(ROOT, version, publish.parse_registry(args.registry), folder)
        else:
            promote.promote(ROOT, version, publish.parse_registry(args.registry), folder)
    except (ReleaseError, SbomError, subprocess.CalledProcessError) as error:
        print(f"release: {error}", file=sys.stderr)
        return 1
    return 0


def main() -> int:
    parser = ArgumentParser(prog="python -m tools.release", description="What the operator is shipped with")
    commands = parser.add_subparsers(required=True, metavar="COMMAND")
    sbom = commands.add_parser("sbom", help="write a CycloneDX bill of materials of each image")
    sbom.add_argument("--output", type=Path, default=ROOT / "dist" / "sbom.cdx.json", metavar="FILE")
    sbom.set_defaults(run=_sbom)
    commands.add_parser("audit", help="check pins, licences, known vulnerabilities").set_defaults(run=_audit)
    image = commands.add_parser("image", help="build the container image")
    image.add_argument("tag", metavar="NAME[:TAG]")
    image.add_argument("--base", metavar="IMAGE", help="another base image, for example one pinned by digest")
    image.add_argument("--operator", choices=("aruba", "component"), default="aruba")
    image.add_argument("--platform", default="", metavar="OS/ARCH", help="the nodes' platform, such as linux/amd64")
    image.set_defaults(run=_image)
    images = commands.add_parser("images", help="build both images and push them to your own registry")
    images.add_argument("registry", metavar="HOST/PATH")
    images.add_argument("--base", metavar="IMAGE", help="as for `image`")
    images.add_argument("--platform", default="", metavar="OS/ARCH", help="as for `image`")
    images.add_argument("--tag", default="", help="the tag of both images (default: the version)")
    images.set_defaults(run=_images)
    release = commands.add_parser("release", help="build everything that a maintainer publishes")
    release.add_argument("--output", type=Path, default=ROOT / "dist", metavar="FOLDER")
    release.add_argument("--base", metavar="IMAGE", help="as for `image`")
    release.add_argument("--engine", choices=("docker", "podman", "buildah"))
    release.set_defaults(run=_release)
    publish = commands.add_parser("publish", help="run one step of the release workflow")
    publish.add_argument("step", choices=("check", "images", "charts", "page"))
    publish.add_argument("--tag", required=True, metavar="vX.Y.Z")
    publish.add_argument("--registry", default="", metavar="HOST/PATH")
    publish.add_argument("--base", metavar="IMAGE", help="as for `image`")
    publish.add_argument("--engine", choices=("docker", "podman", "buildah"))
    publish.add_argument("--archives", type=Path, metavar="FOLDER", help="push the images that `release` has built")
    publish.set_defaults(run=_publish)
    args = parser.parse_args()
    return int(args.run(args))


if __name__ == "__main__":
    sys.exit(main())
