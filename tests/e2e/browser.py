"""A headless Chromium, driven over chromedriver's HTTP interface."""

from __future__ import annotations

import asyncio
import base64
import os
import re
import signal
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

from hooks.common.http import AsyncClient
from tests.support.waiting import REAL_TIMEOUT, until

FLAGS = (
    "--headless",
    "--no-sandbox",  # the tests may run as root
    "--disable-gpu",
    "--disable-dev-shm-usage",
    "--no-proxy-server",
    "--force-prefers-reduced-motion",
    "--host-resolver-rules=MAP * 127.0.0.1",
)


class Browser:
    """One tab. Every host name leads to this machine."""

    def __init__(self, http: AsyncClient) -> None:
        self._http = http

    async def post(self, path: str, **content: Any) -> Any:
        response = await self._http.post(path, json=content)
        assert response.is_success, response.text
        return response.json()["value"]

    async def visit(self, url: str) -> None:
        await self.post("url", url=url)

    async def evaluate(self, expression: str) -> Any:
        return await self.post("execute/sync", script=f"return {expression}", args=[])

    async def until_text(self, selector: str, pattern: str) -> str:
        """Waits until the text of an element matches, and returns it."""
        text = ""

        async def matches() -> bool:
            nonlocal text
            text = " ".join((await self.evaluate(f"document.querySelector({selector!r}).innerText")).split())
            return bool(re.search(pattern, text))

        await until(matches, describe=lambda: f"{selector} has no {pattern}: {text}")
        return text

    async def type(self, selector: str, text: str) -> None:
        await self.post(f"element/{await self._find(selector)}/value", text=text)

    async def press(self, key: str) -> None:
        """Presses a key in the element that has the focus."""
        strokes = [{"type": "keyDown", "value": key}, {"type": "keyUp", "value": key}]
        await self.post("actions", actions=[{"type": "key", "id": "keyboard", "actions": strokes}])

    async def click(self, selector: str) -> None:
        await self.post(f"element/{await self._find(selector)}/click")

    async def _find(self, selector: str) -> str:
        (element,) = (await self.post("element", using="css selector", value=selector)).values()
        return element

    async def screenshot(self, file: Path, width: int, height: int, scheme: str = "light") -> None:
        """Changes the size and the colours of the window, and saves a screenshot."""
        size = {"width": width, "height": height, "deviceScaleFactor": 1, "mobile": False}
        colours = {"features": [{"name": "prefers-color-scheme", "value": scheme}]}
        await self.post("goog/cdp/execute", cmd="Emulation.setDeviceMetricsOverride", params=size)
        await self.post("goog/cdp/execute", cmd="Emulation.setEmulatedMedia", params=colours)
        await asyncio.to_thread(
            file.write_bytes, base64.b64decode((await self._http.get("screenshot")).json()["value"])
        )


@asynccontextmanager
async def chromium(folder: Path) -> AsyncIterator[Browser]:
    await asyncio.to_thread(folder.mkdir, exist_ok=True)
    log = folder / "chromedriver.log"
    with log.open("w") as out:
        driver = await asyncio.create_subprocess_exec("chromedriver", "--port=0", stdout=out, start_new_session=True)

    def port() -> re.Match[str] | None:
        assert driver.returncode is None, log.read_text()
        return re.search(r"successfully on port (\d+)\.", log.read_text())

    try:
        url = f"http://127.0.0.1:{(await until(port, describe=log.read_text))[1]}"
        async with AsyncClient(base_url=url, timeout=REAL_TIMEOUT, trust_env=False) as http:
            browser = Browser(http)
            options = {"goog:chromeOptions": {"args": [*FLAGS, f"--user-data-dir={folder / 'profile'}"]}}
            session = await browser.post("session", capabilities={"alwaysMatch": options})
            http.base_url = f"{url}/session/{session['sessionId']}"
            yield browser
    finally:
        os.killpg(driver.pid, signal.SIGKILL)
        await driver.wait()
