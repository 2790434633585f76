import sys
import urllib.request

url, source, target = sys.argv[1:]

with open(source, "rb") as file:
    request = urllib.request.Request(url, data=file.read(), headers={"Content-Type": "image/png"})
with urllib.request.urlopen(request) as response, open(target, "wb") as file:
    file.write(response.read())
