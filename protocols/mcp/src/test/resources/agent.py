"""Calls a tool with the official SDK, knowing no issuer, client id or scope. Arguments: the endpoint and the tool."""

import asyncio
import sys

import httpx2
from mcp import Client
from mcp.client.auth import OAuthClientProvider
from mcp.client.streamable_http import streamable_http_client
from mcp.shared.auth import AuthorizationCodeResult, OAuthClientMetadata

CALLBACK = "http://127.0.0.1/callback"
REDIRECTS_MAX = 10


class Memory:
    tokens = client = None

    async def get_tokens(self):
        return self.tokens

    async def set_tokens(self, tokens):
        self.tokens = tokens

    async def get_client_info(self):
        return self.client

    async def set_client_info(self, client):
        self.client = client


class Browser:
    """Follows the issuer's redirects up to the callback, which it does not request."""

    async def open(self, url):
        async with httpx2.AsyncClient(timeout=120, trust_env=False) as http:
            for _ in range(REDIRECTS_MAX):
                response = await http.get(url)
                assert response.next_request, response.text
                url = response.next_request.url
                if str(url).startswith(CALLBACK):
                    self.query = dict(url.params)
                    return

    async def result(self):
        print("logged in")
        return AuthorizationCodeResult(**self.query)


async def main(url, tool):
    browser = Browser()
    about = OAuthClientMetadata(redirect_uris=[CALLBACK], grant_types=["authorization_code"])
    login = OAuthClientProvider(url, about, Memory(), browser.open, browser.result)
    async with httpx2.AsyncClient(auth=login, timeout=120, trust_env=False) as http:
        async with Client(streamable_http_client(url, http_client=http)) as client:
            print("tools:", *(each.name for each in (await client.list_tools()).tools))
            print("result:", (await client.call_tool(tool, {})).content[0].text)


asyncio.run(main(*sys.argv[1:]))
