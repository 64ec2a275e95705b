# The webhooks as an image: `make image`, or any builder's `build --file Containerfile .` (docs/operate/install.md).
# To pin the base by content: --build-arg BASE=docker.io/library/python@sha256:...
ARG BASE=docker.io/library/python:3.13-slim

FROM ${BASE} AS build
ENV PIP_DISABLE_PIP_VERSION_CHECK=1 \
    PIP_NO_CACHE_DIR=1 \
    PIP_ROOT_USER_ACTION=ignore
WORKDIR /src
# For the Component operator: --build-arg REQUIREMENTS=runtime-component
ARG REQUIREMENTS=runtime
# Only the Component operator gets kustomize. GOPROXY names a mirror for Go and the sources.
ARG GOPROXY
COPY tools/go tools/go
COPY requirements/kustomize requirements/kustomize
RUN if [ "${REQUIREMENTS}" = runtime-component ]; then \
        python -m tools.go.kustomize build /opt/aruba-hooks/libexec/aruba-hooks/kustomize; \
    fi
# Lists before sources: a change of code does not download anything again. Wheels only: nothing foreign is run to build.
COPY requirements/${REQUIREMENTS}.txt requirements/build.txt requirements/
RUN python -m venv --without-pip /opt/aruba-hooks \
 && python -m pip --python /opt/aruba-hooks/bin/python install --no-compile --no-deps \
        --require-hashes --only-binary :all: --requirement requirements/${REQUIREMENTS}.txt \
 && python -m pip install --no-compile --require-hashes --only-binary :all: --requirement requirements/build.txt
# A wheel cannot contain links, so that of Helm's library has it three times. The name with the full version is loaded.
RUN rm -f /opt/aruba-hooks/lib/python3.*/site-packages/helm_python/lib/libhelm_c.so \
          /opt/aruba-hooks/lib/python3.*/site-packages/helm_python/lib/libhelm_c.so.0
# All that .dockerignore admits: the wheel carries the CRDs and charts too.
COPY . .
RUN python -m hatchling build --target wheel --directory /wheel \
 && python -m pip --python /opt/aruba-hooks/bin/python install --no-compile --no-deps --no-index /wheel/*.whl
# What the operator never loads: the files and simulators of the commands, the other operator, and C sources.
# The Component chart's uninstall check needs the model of the Aruba operator.
RUN cd /opt/aruba-hooks/lib/python3.*/site-packages \
 && rm -r hooks/carried hooks/fakes \
 && if [ "${REQUIREMENTS}" = runtime-component ]; then \
        rm -r hooks/aruba/cloud hooks/aruba/credentials hooks/aruba/engine hooks/aruba/manifests hooks/aruba/planning; \
    else \
        rm -r hooks/component; \
    fi \
 && rm -f uvloop/*.c uvloop/*.px[di] uvloop/*.pyx uvloop/*/*.px[di] uvloop/*/*.pyx
# Compiled here, once, without time stamps: nothing is written when it runs, and the same sources give the same bytes.
RUN /opt/aruba-hooks/bin/python -m compileall -q --invalidation-mode unchecked-hash /opt/aruba-hooks/lib

FROM ${BASE} AS runtime
# Nothing is installed from here on, so what installs goes.
RUN python -m pip uninstall --yes --quiet --root-user-action ignore pip \
 && rm -rf /usr/local/lib/python3.*/ensurepip
# The base has no byte code for the standard library, so each process would compile it again.
RUN python -m compileall -q -f --invalidation-mode unchecked-hash -x '/(tests?|idlelib|lib2to3|tkinter|turtledemo)/' \
        "$(python -c 'import sysconfig; print(sysconfig.get_path("stdlib"))')"
COPY --from=build /opt/aruba-hooks /opt/aruba-hooks
# No byte code, no home, no module from the working directory or a user's site: a read-only root file system will do.
ENV PATH=/opt/aruba-hooks/bin:/usr/local/bin:/usr/bin:/bin \
    HOME=/nonexistent \
    PYTHONDONTWRITEBYTECODE=1 \
    PYTHONNOUSERSITE=1 \
    PYTHONSAFEPATH=1 \
    PYTHONUNBUFFERED=1
ARG TITLE=aruba-cloud-operator
ARG DESCRIPTION="The Kubernetes operator for Aruba Cloud, as Metacontroller webhooks"
ARG VERSION=unreleased
ARG REVISION=unknown
LABEL org.opencontainers.image.title="${TITLE}" \
      org.opencontainers.image.description="${DESCRIPTION}" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.revision="${REVISION}"
WORKDIR /
# A number, so that Kubernetes' runAsNonRoot can see that it is not root.
USER 65532:65532
EXPOSE 8080 8081
STOPSIGNAL SIGTERM
ENTRYPOINT ["aruba-hooks"]
CMD ["serve", "--host", "0.0.0.0", "--metrics-port", "8081"]
