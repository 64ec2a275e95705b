"""Downloads the charts of Flux sources for `check` and `plan`."""

import asyncio

from hooks.cli.charts.pull import RemoteChart, pull_chart
from hooks.cli.objects.object_client import CommandError
from hooks.component.archive import Files, unpack
from hooks.component.planning.remote_charts import ChartAddress, ChartDownloadError
from hooks.component.render.fault import BadInput


class ChartDownloads:
    """Downloads each chart once, however many Components and passes ask for it."""

    def __init__(self) -> None:
        self._results: dict[ChartAddress, Files | str] = {}

    async def download(self, address: ChartAddress) -> Files:
        """Returns the files below the chart's top folder, as in Flux's artifact. Raises `ChartDownloadError`."""
        if address not in self._results:
            self._results[address] = await asyncio.to_thread(_pull_and_unpack, address)
        result = self._results[address]
        if isinstance(result, str):
            raise ChartDownloadError(result)
        return result


def _pull_and_unpack(address: ChartAddress) -> Files | str:
    chart = RemoteChart(address.chart, address.repository, address.version, address.is_insecure)
    try:
        files = unpack(pull_chart(chart, plain_http_option="spec.insecure: true to the source"))
    except (CommandError, BadInput) as error:
        return str(error)
    return f"{chart}: {files}" if isinstance(files, str) else files
